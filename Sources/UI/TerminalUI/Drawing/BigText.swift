/// Large letters for a lecture hall: every character is five dots high.
package struct BigText: Hashable, Sendable {
    package enum Scale: Int, Sendable {
        /// A dot is half a cell: three rows.
        case single = 1
        /// A dot is two cells side by side: five rows.
        case double

        /// The height in terminal rows.
        package var height: Int { self == .single ? 3 : 5 }
    }

    package let text: String
    package let scale: Scale
    package var style: StyleRole
    package var modifiers: Modifiers

    package init(
        _ text: String, _ scale: Scale = .single, _ style: StyleRole, _ modifiers: Modifiers = []
    ) {
        self.text = text
        self.scale = scale
        self.style = style
        self.modifiers = modifiers
    }

    /// The width of a text in columns, including the gap after it.
    package static func width(_ text: String, _ scale: Scale = .single) -> Int {
        scale.rawValue * text.reduce(0) { $0 + (bitmaps[$1]?[0].count ?? 0) + 1 }
    }

    /// Whether the terminal supports Unicode and every character has a large form.
    package static func canShow(_ text: String, _ glyphs: Glyphs) -> Bool {
        glyphs == .unicode && text.allSatisfy { bitmaps[$0] != nil }
    }

    /// A sentence in capitals; words with digits, such as n3 or x=1, stay as they are.
    package static func capitals(_ sentence: String) -> String {
        sentence.split(separator: " ", omittingEmptySubsequences: false).map { word in
            word.contains { $0.isNumber } ? String(word) : word.uppercased()
        }.joined(separator: " ")
    }

    /// Draws the text at the top left of `rect`; characters that do not fit are left out.
    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height >= scale.height else { return }
        var x = rect.x
        for character in text {
            guard let form = BigText.bitmaps[character] else { return }
            let width = form[0].count * scale.rawValue
            guard x + width <= rect.maxX else { return }
            for (row, cells) in BigText.rows(of: form, scale).enumerated() {
                buffer.put(
                    cells, at: Point(x: x, y: rect.y + row), style: style,
                    modifiers: modifiers.union(.shape), maxWidth: width)
            }
            x += width + scale.rawValue
        }
    }

    /// The rows of block characters that spell a text, for a caller that has its own colors.
    package static func rows(of text: String, _ scale: Scale) -> [String] {
        let letters: [[String]] = text.compactMap { bitmaps[$0] }.map { rows(of: $0, scale) }
        let gap = String(repeating: " ", count: scale.rawValue)
        return (0..<scale.height).map { row in letters.map { $0[row] }.joined(separator: gap) }
    }

    private static func rows(of form: [String], _ scale: Scale) -> [String] {
        guard scale == .double else { return (0..<scale.height).map { row($0, of: form) } }
        return form.map { String($0.flatMap { $0 == "#" ? "██" : "  " }) }
    }

    /// Two rows of dots in one row of cells.
    private static func row(_ row: Int, of form: [String]) -> String {
        let upper = Array(form[2 * row])
        let lower = 2 * row + 1 < form.count ? Array(form[2 * row + 1]) : []
        return String(
            upper.indices.map { column in
                switch (upper[column] == "#", column < lower.count && lower[column] == "#") {
                case (true, true): "█"
                case (true, false): "▀"
                case (false, true): "▄"
                case (false, false): " "
                }
            })
    }
}

extension BigText {
    /// Five rows of dots for each character; a blank column follows each. Capitals are easier to
    /// read from far away; lowercase letters are for names, keys and values.
    static let bitmaps: [Character: [String]] = [
        "0": ["###", "# #", "# #", "# #", "###"],
        "1": [" # ", "## ", " # ", " # ", "###"],
        "2": ["###", "  #", "###", "#  ", "###"],
        "3": ["###", "  #", "###", "  #", "###"],
        "4": ["# #", "# #", "###", "  #", "  #"],
        "5": ["###", "#  ", "###", "  #", "###"],
        "6": ["###", "#  ", "###", "# #", "###"],
        "7": ["###", "  #", " # ", " # ", " # "],
        "8": ["###", "# #", "###", "# #", "###"],
        "9": ["###", "# #", "###", "  #", "###"],
        "A": [" # ", "# #", "###", "# #", "# #"],
        "B": ["## ", "# #", "## ", "# #", "## "],
        "C": ["###", "#  ", "#  ", "#  ", "###"],
        "D": ["## ", "# #", "# #", "# #", "## "],
        "E": ["###", "#  ", "## ", "#  ", "###"],
        "F": ["###", "#  ", "## ", "#  ", "#  "],
        "G": ["###", "#  ", "# #", "# #", "###"],
        "H": ["# #", "# #", "###", "# #", "# #"],
        "I": ["#", "#", "#", "#", "#"],
        "J": ["  #", "  #", "  #", "# #", "###"],
        "K": ["# #", "# #", "## ", "# #", "# #"],
        "L": ["#  ", "#  ", "#  ", "#  ", "###"],
        "M": ["#   #", "## ##", "# # #", "#   #", "#   #"],
        "N": ["#  #", "## #", "# ##", "#  #", "#  #"],
        "O": [" ## ", "#  #", "#  #", "#  #", " ## "],
        "P": ["###", "# #", "###", "#  ", "#  "],
        "Q": ["###", "# #", "# #", "###", "  #"],
        "R": ["## ", "# #", "## ", "# #", "# #"],
        "S": [" ##", "#  ", " # ", "  #", "## "],
        "T": ["###", " # ", " # ", " # ", " # "],
        "U": ["# #", "# #", "# #", "# #", "###"],
        "V": ["# #", "# #", "# #", "# #", " # "],
        "W": ["#   #", "#   #", "# # #", "## ##", "#   #"],
        "X": ["# #", "# #", " # ", "# #", "# #"],
        "Y": ["# #", "# #", " # ", " # ", " # "],
        "Z": ["###", "  #", " # ", "#  ", "###"],
        "a": ["   ", "## ", " ##", "# #", "###"],
        "b": ["#  ", "## ", "# #", "# #", "## "],
        "c": ["   ", " ##", "#  ", "#  ", " ##"],
        "d": ["  #", " ##", "# #", "# #", " ##"],
        "e": ["   ", " ##", "# #", "## ", " ##"],
        "f": [" ##", " # ", "###", " # ", " # "],
        "g": ["   ", " ##", "# #", " ##", "## "],
        "h": ["#  ", "## ", "# #", "# #", "# #"],
        "i": ["#", " ", "#", "#", "#"],
        "j": [" #", "  ", " #", " #", "##"],
        "k": ["#  ", "# #", "## ", "## ", "# #"],
        "l": ["##", " #", " #", " #", " #"],
        "m": ["     ", "## # ", "# # #", "# # #", "# # #"],
        "n": ["   ", "   ", "###", "# #", "# #"],
        "o": ["   ", " # ", "# #", "# #", " # "],
        "p": ["   ", "## ", "# #", "## ", "#  "],
        "q": ["   ", " ##", "# #", " ##", "  #"],
        "r": ["   ", "# #", "## ", "#  ", "#  "],
        "s": ["   ", " ##", "#  ", " ##", "## "],
        "t": [" # ", "###", " # ", " # ", " ##"],
        "u": ["   ", "# #", "# #", "# #", " ##"],
        "v": ["   ", "# #", "# #", "# #", " # "],
        "w": ["     ", "#   #", "# # #", "# # #", " # # "],
        "x": ["   ", "# #", " # ", " # ", "# #"],
        "y": ["   ", "# #", "# #", " ##", "## "],
        "z": ["   ", "###", " # ", "#  ", "###"],
        "=": ["  ", "##", "  ", "##", "  "],
        "-": ["   ", "   ", "###", "   ", "   "],
        ":": [" ", "#", " ", "#", " "],
        ".": [" ", " ", " ", " ", "#"],
        ",": ["  ", "  ", "  ", " #", "# "],
        "'": ["#", "#", " ", " ", " "],
        "!": ["#", "#", "#", " ", "#"],
        "?": ["###", "  #", " # ", "   ", " # "],
        "≠": ["  #", "###", " # ", "###", "#  "],
        "≥": ["#  ", " # ", "#  ", "   ", "###"],
        "≤": ["  #", " # ", "  #", "   ", "###"],
        ">": ["#  ", " # ", "  #", " # ", "#  "],
        "<": ["  #", " # ", "#  ", " # ", "  #"],
        "→": ["  # ", "   #", "####", "   #", "  # "],
        "▶": ["#  ", "## ", "###", "## ", "#  "],
        "✗": ["# #", "# #", " # ", "# #", "# #"],
        "·": [" ", " ", "#", " ", " "],
        "+": ["   ", " # ", "###", " # ", "   "],
        "–": ["   ", "   ", "###", "   ", "   "],
        "/": ["  #", "  #", " # ", "#  ", "#  "],
        "(": [" #", "# ", "# ", "# ", " #"],
        ")": ["# ", " #", " #", " #", "# "],
        "…": ["     ", "     ", "     ", "     ", "# # #"],
        "_": ["   ", "   ", "   ", "   ", "###"],
        ";": ["  ", " #", "  ", " #", "# "],
        "\"": ["# #", "# #", "   ", "   ", "   "],
        "»": ["# #  ", " # # ", "  # #", " # # ", "# #  "],
        " ": [" ", " ", " ", " ", " "],
        "%": ["# #", "  #", " # ", "#  ", "# #"],
    ]
}
