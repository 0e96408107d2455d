/// One input from the terminal: a key, a mouse event, a paste or a change of the terminal.
package enum Key: Hashable, Sendable {
    case character(Character)
    case control(Character)
    /// A character typed with alt; not the same key as the plain character.
    case alt(Character)
    case enter, escape, tab, backTab, backspace, delete, insert
    case up, down, left, right, home, end, pageUp, pageDown
    case function(Int)
    case mouse(MouseEvent)
    /// Pasted text; its lines end in line feeds.
    case paste(String)
    /// Text that arrived in one packet without paste markers: typed by a script, or pasted in a
    /// terminal without bracketed paste.
    case burst(String)
    /// The terminal was resized.
    case resize(Size)
    /// The terminal's background has become dark or light.
    case background(Theme.Kind)
    /// The terminal is gone or asks the program to quit; the program must end.
    case endOfInput

    package var isDrag: Bool {
        if case .mouse(let event) = self { event.kind == .drag } else { false }
    }

    /// The key's name in help and in key lists.
    package var name: String {
        switch self {
        case .character(" "): "space"
        case .character(let character): String(character)
        case .control(let character): "ctrl-\(character)"
        case .alt(let character): "alt-" + (afterEscape?.name ?? String(character))
        case .enter: "enter"
        case .escape: "esc"
        case .tab: "tab"
        case .backTab: "shift-tab"
        case .backspace: "backspace"
        case .delete: "del"
        case .insert: "ins"
        case .up: "up"
        case .down: "down"
        case .left: "left"
        case .right: "right"
        case .home: "home"
        case .end: "end"
        case .pageUp: "pgup"
        case .pageDown: "pgdn"
        case .function(let number): "f\(number)"
        case .mouse: "mouse"
        case .paste, .burst: "paste"
        case .resize: "resize"
        case .background: "background"
        case .endOfInput: "end"
        }
    }
}

extension Key {
    /// Keys that have a name of their own.
    package static let named: [Key] = [
        .character(" "), .enter, .escape, .tab, .backTab, .backspace, .delete, .insert, .up, .down,
        .left, .right, .home, .end, .pageUp, .pageDown,
    ]

    /// Reads a name that help and key lists use, as in `space`, `x`, `ctrl-d` or `f5`; nil for
    /// anything else.
    package init?(name: String) {
        if let key = Key.named.first(where: { $0.name == name }) {
            self = key
        } else if name.hasPrefix("f"), let number = Int(name.dropFirst()), (1...63).contains(number)
        {
            self = .function(number)
        } else if name.hasPrefix("ctrl-"), let letter = name.dropFirst(5).first,
            name.count == 6, ("a"..."z").contains(letter)
        {
            self = .control(letter)
        } else if name.hasPrefix("alt-"), name.count == 5, let letter = name.last,
            !letter.isWhitespace
        {
            self = .alt(letter)
        } else if name.count == 1, let character = name.first, !character.isWhitespace {
            self = .character(character)
        } else {
            return nil
        }
    }
}

/// What the mouse did, and where.
package struct MouseEvent: Hashable, Sendable {
    package enum Kind: String, Sendable {
        case click, rightClick, wheelUp, wheelDown
        /// The second of two quick clicks at one place.
        case doubleClick
        /// A finger begins to move sideways here. Unlike a mouse, it has not clicked first.
        case grab
        /// The pointer has moved while it is down.
        case drag
    }

    package var kind: Kind
    package var point: Point

    package init(_ kind: Kind, at point: Point) {
        self.kind = kind
        self.point = point
    }

    package var isClick: Bool { kind == .click || kind == .doubleClick }
}

/// Support for non-Latin keyboards. A terminal reports only the letter, so a table tells which
/// physical key it is on.
extension Key {
    /// For a letter of another script or a full-width character, the key in the same position on a
    /// Latin keyboard. Any other key is returned unchanged.
    package var onLatinKeyboard: Key { halfWidth.translated(by: Key.latin) }

    /// For a full-width character or CJK punctuation, the key that produces it in an input method.
    /// Any other key is returned unchanged.
    package var halfWidth: Key { translated(by: Key.halfWidths) }

    private func translated(by table: [Character: Character]) -> Key {
        switch self {
        case .character(let character): .character(table[character] ?? character)
        case .control(let character): .control(table[character] ?? character)
        case .alt(let character): .alt(table[character] ?? character)
        default: self
        }
    }

    private static let halfWidths: [Character: Character] = {
        // Both slash keys produce the enumeration comma, and only `/` has a default binding.
        var table: [Character: Character] = [
            "\u{3000}": " ", "。": ".", "｡": ".", "、": "/", "・": "/", "《": "<", "》": ">",
            "〈": "<", "〉": ">", "【": "[", "】": "]", "「": "[", "」": "]", "『": "{", "』": "}",
            "‘": "'", "’": "'", "“": "\"", "”": "\"", "·": "`", "￥": "$", "…": "^", "—": "_",
            "ー": "-", "〜": "~",
        ]
        for byte in UInt8(ascii: "!")...UInt8(ascii: "~") {
            guard let wide = Unicode.Scalar(UInt32(byte) + 0xFEE0) else { continue }
            table[Character(wide)] = Character(Unicode.Scalar(byte))
        }
        return table
    }()

    /// The three rows of letters, then the same rows in other scripts; `-` is a key with no letter.
    private static let latinRows = "qwertyuiop[]asdfghjkl;'zxcvbnm,."
    private static let otherRows = [
        // Russian, and where Ukrainian and Belarusian differ.
        "йцукенгшщзхъфывапролджэячсмитьбю",
        "йцукенгшўзхїфівапролджєячсмітьбю",
        // Greek, whose first key is a punctuation mark.
        "-ςερτυθιοπ--ασδφγηξκλ--ζχψωβνμ--",
        // Hebrew, which has no capitals.
        "--קראטוןםפ--שדגכעיחלךף-זסבהנמצתץ",
    ]

    private static let latin: [Character: Character] = {
        var table: [Character: Character] = [:]
        for row in otherRows {
            for (other, letter) in zip(row, latinRows) where other != "-" {
                table[other] = table[other] ?? letter
                guard letter.isLetter, let capital = other.uppercased().first,
                    capital != other, capital.lowercased() == String(other)
                else { continue }
                table[capital] = table[capital] ?? letter.uppercased().first
            }
        }
        return table
    }()
}

extension Key {
    /// The terminal draws its next frame in full, whatever else the user has bound to this key.
    package static var repaint: Key { .control("l") }
}
