/// What a terminal sends after `ESC [`: numbers, and a final character that says what they mean.
struct ControlSequence {
    /// The `<`, `?`, `>` or `=` before the numbers, if any.
    private let marker: Character?
    /// Each number with its parts after colons.
    private let numbers: [[Int]]
    private let last: Character
    /// The length in bytes, including `ESC [`.
    let length: Int
    /// The button, column and row of a mouse report in the old three-byte format.
    private var oldMouse: ArraySlice<UInt8> = []

    /// The longest sequence in bytes; a longer one is cut off here.
    private static let limit = 64

    /// - Returns: nil if the sequence is not complete yet.
    init?(_ bytes: [UInt8]) {
        var index = 2
        // The Linux console sends f1 to f5 with a second bracket.
        if index < bytes.count, bytes[index] == UInt8(ascii: "[") {
            guard bytes.count > 3 else { return nil }
            let letter = Int(bytes[3]) - Int(UInt8(ascii: "A"))
            marker = nil
            numbers = [[(0..<5).contains(letter) ? 11 + letter : 0]]
            last = "~"
            length = 4
            return
        }
        while index < bytes.count, index < ControlSequence.limit,
            (0x20...0x3F).contains(bytes[index])
        {
            // rxvt ends some keys with `$`, which is not a final byte elsewhere.
            if bytes[index] == UInt8(ascii: "$"), bytes[2] != UInt8(ascii: "?") { break }
            index += 1
        }
        guard index < bytes.count else { return nil }
        let inner = String(decoding: bytes[2..<index], as: UTF8.self)
        let prefix = inner.first.flatMap { "<?>=".contains($0) ? $0 : nil }
        marker = prefix
        numbers = inner.drop { $0 == prefix }.split(
            separator: ";", omittingEmptySubsequences: false
        ).map {
            $0.split(separator: ":", omittingEmptySubsequences: false).map { max(0, Int($0) ?? 0) }
        }
        // A byte that cannot end a sequence is left for the next key.
        let isEnd = bytes[index] == UInt8(ascii: "$") || (0x40...0x7E).contains(bytes[index])
        last = isEnd ? Character(Unicode.Scalar(bytes[index])) : "?"
        let isOldMouse = last == "M" && index == 2
        guard !isOldMouse || bytes.count >= 6 else { return nil }
        if isOldMouse { oldMouse = bytes[3..<6] }
        length = isOldMouse ? 6 : isEnd ? index + 1 : index
    }

    private func number(_ index: Int, part: Int = 0) -> Int {
        guard numbers.indices.contains(index), numbers[index].indices.contains(part) else {
            return 0
        }
        return numbers[index][part]
    }

    var beginsPaste: Bool { last == "~" && number(0) == 200 }

    /// The key that the sequence stands for; nil for replies to queries and for unused keys.
    var key: Key? {
        if marker == "<" || !oldMouse.isEmpty { return mouse }
        if marker == "?" {
            guard last == "n", number(0) == 997 else { return nil }
            return .background(number(1) == 1 ? .dark : .light)
        }
        guard marker == nil else { return nil }
        switch last {
        case "~", "^", "$", "@":
            // xterm's modifyOtherKeys: 27, the modifiers, the character.
            if number(0) == 27 { return typed(number(2), modifiers: number(1), event: 0) }
            return ControlSequence.numbered[number(0)]
        case "u": return typed(number(0), modifiers: number(1), event: number(1, part: 1))
        case "R" where numbers.count > 1 && number(0) != 1: return nil
        default:
            // With alt or ctrl, the left and right arrows move by words, like alt-b and alt-f.
            let isByWord = Modifiers(number(1)).isAltOrControl
            if isByWord, last == "C" { return .alt("f") }
            if isByWord, last == "D" { return .alt("b") }
            return ControlSequence.letters[last]
        }
    }

    private static let letters: [Character: Key] = [
        "A": .up, "B": .down, "C": .right, "D": .left, "H": .home, "F": .end, "Z": .backTab,
        "P": .function(1), "Q": .function(2), "R": .function(3), "S": .function(4), "a": .up,
        "b": .down, "c": .right, "d": .left,
    ]

    private static let numbered: [Int: Key] = {
        var keys: [Int: Key] = [
            1: .home, 2: .insert, 3: .delete, 4: .end, 5: .pageUp, 6: .pageDown, 7: .home, 8: .end,
        ]
        for (offset, code) in [11, 12, 13, 14, 15, 17, 18, 19, 20, 21, 23, 24].enumerated() {
            keys[code] = .function(offset + 1)
        }
        return keys
    }()

    /// The keys that are sent as `ESC O` and a letter.
    static let keypad: [Character: Key] = {
        var keys = letters.filter { $0.key.isUppercase && $0.key != "Z" }
        (keys["c"], keys["d"]) = (.alt("f"), .alt("b"))
        (keys["a"], keys["b"], keys["M"]) = (.up, .down, .enter)
        for (letter, character) in zip("jklmnoXpqrstuvwxy", "*+,-./=0123456789") {
            keys[letter] = .character(character)
        }
        return keys
    }()

    // MARK: Characters with modifiers

    /// The modifier keys that were held. Terminals send the sum of their bits plus one.
    private struct Modifiers {
        let bits: Int
        init(_ number: Int) { bits = max(0, number - 1) }
        var hasShift: Bool { bits & 1 != 0 }
        var hasAlt: Bool { bits & 2 != 0 }
        var hasControl: Bool { bits & 4 != 0 }
        var isAltOrControl: Bool { hasAlt || hasControl }
    }

    /// Decodes a character that is sent as its code, as in kitty's keyboard protocol, which an
    /// earlier program may have left on.
    private func typed(_ code: Int, modifiers number: Int, event: Int) -> Key? {
        let isRelease = event == 3
        guard !isRelease else { return nil }
        if let key = ControlSequence.functional[code] { return key }
        let modifiers = Modifiers(number)
        guard code < 57_344, let scalar = Unicode.Scalar(UInt32(clamping: code)) else { return nil }
        if code < 32 || code == 127 {
            if code == 9, modifiers.hasShift { return .backTab }
            return Key(ascii: UInt8(code))
        }
        let letter = Character(scalar)
        if modifiers.hasControl { return .control(Character(letter.lowercased())) }
        let shown = modifiers.hasShift ? letter.uppercased().first ?? letter : letter
        return modifiers.hasAlt ? .alt(shown) : .character(shown)
    }

    /// The keypad's digits, operators and navigation keys, by kitty's codes.
    private static let functional: [Int: Key] = {
        var keys: [Int: Key] = [:]
        for (offset, character) in "0123456789./*-+".enumerated() {
            keys[57_399 + offset] = .character(character)
        }
        let named: [Key] = [
            .left, .right, .up, .down, .pageUp, .pageDown, .home, .end, .insert, .delete,
        ]
        keys[57_414] = .enter
        for (offset, key) in named.enumerated() { keys[57_417 + offset] = key }
        return keys
    }()

    // MARK: The mouse

    private var mouse: Key? {
        let (button, x, y): (Int, Int, Int)
        if let code = oldMouse.first, let column = oldMouse.dropFirst().first,
            let row = oldMouse.last
        {
            (button, x, y) = (Int(code) - 32, Int(column) - 33, Int(row) - 33)
        } else {
            // A button release ends in a lowercase `m`.
            guard last == "M" else { return nil }
            (button, x, y) = (number(0), number(1) - 1, number(2) - 1)
        }
        guard x >= 0, y >= 0 else { return nil }
        let point = Point(x: x, y: y)
        // Shift, alt and ctrl are 4, 8 and 16; 32 is a move.
        return switch button & ~0b1_1100 {
        case 0: .mouse(MouseEvent(.click, at: point))
        case 2: .mouse(MouseEvent(.rightClick, at: point))
        case 32: .mouse(MouseEvent(.drag, at: point))
        case 64: .mouse(MouseEvent(.wheelUp, at: point))
        case 65: .mouse(MouseEvent(.wheelDown, at: point))
        default: nil
        }
    }
}
