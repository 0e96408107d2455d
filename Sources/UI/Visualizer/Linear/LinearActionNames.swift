import Narrators

extension Action {
    /// What an action is called; the first name is the one that menus show.
    var linearNames: [String] {
        Self.names[self] ?? [Self.spaced(rawValue)]
    }

    var linearName: String {
        linearNames.first ?? rawValue
    }

    /// `previousMark` as `previous mark`, `select3` as `select n3`.
    private static func spaced(_ name: String) -> String {
        var text = ""
        for character in name {
            if character.isUppercase { text += " " }
            if character.isNumber { text += " n" }
            text += character.lowercased()
        }
        return text
    }

    private static let names: [Action: [String]] = [
        .playOrPause: ["play", "pause"],
        .stepForward: ["step", "step forward"],
        .nodeForward: ["node step", "node forward"],
        .storyForward: ["go on", "story forward"],
        .storyBack: ["go back", "story back"],
        .overrule: ["continue", "overrule"],
        .goStart: ["start", "go start"],
        .goTip: ["end", "go tip"],
        .left: ["older", "left"],
        .right: ["newer", "right"],
        .fault: ["fault", "crash"],
        .undo: ["undo", "restart"],
        .menu: ["all deeds", "deeds"],
        .logStart: ["oldest entries", "log start"],
        .campaign: ["campaign", "election"],
        .isolate: ["isolate", "rejoin"],
        .healAll: ["heal", "heal all"],
        .setMark: ["mark", "set mark"],
        .visitedBack: ["place before", "visited back"],
        .visitedForward: ["place after", "visited forward"],
        .reveal: ["reveal", "what follows"],
        .nextStop: ["next page", "next stop"],
        .previousStop: ["previous page", "previous stop"],
        .resetScene: ["chapter again", "scene again", "reset scene"],
        .search: ["find", "search"],
        .searchNext: ["find next", "search next"],
        .searchPrevious: ["find previous", "search previous"],
        .back: ["out"],
        .lessons: ["list of lessons"],
        .tour: ["guided tour"],
        .source: ["source pane"],
        .quit: ["quit", "exit"],
    ]
}
