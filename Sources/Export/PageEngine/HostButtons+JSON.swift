extension HostButtons {
    func write(to json: inout JSONText) {
        json.array("buttons", of: bar) { $1.write(to: &$0) }
        guard let menu else { return }
        json.object("menu") { json in
            json.field("column", menu.anchor.x)
            json.field("row", menu.anchor.y)
            json.field("title", menu.title)
            json.array("items", of: menu.items) { $1.write(to: &$0) }
        }
    }
}

extension KeyHint {
    fileprivate func write(to json: inout JSONText) {
        json.object { json in
            json.field("label", label.trimmed)
            json.field("key", key)
            json.array("keys", of: keys) { $0.value($1.name) }
            json.field("isEnabled", isEnabled)
            if let action { json.field("action", action.rawValue) }
        }
    }
}
