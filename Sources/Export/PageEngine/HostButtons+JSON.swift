extension HostButtons {
    func write(to json: inout JSONText) {
        json.array("buttons", of: bar) { write($1, to: &$0) }
        guard let menu else { return }
        json.object("menu") { json in
            json.field("column", menu.anchor.x)
            json.field("row", menu.anchor.y)
            json.field("title", menu.title)
            json.array("items", of: menu.items) { write($1, to: &$0) }
        }
    }

    private func write(_ button: KeyHint, to json: inout JSONText) {
        json.object { json in
            json.field("label", button.label.trimmed)
            json.field("key", button.key)
            json.array("keys", of: button.keys) { $0.value($1.name) }
            json.field("isEnabled", button.isEnabled)
            json.field("repeats", repeats(button))
            if let action = button.action { json.field("action", action.rawValue) }
        }
    }
}
