extension String {
    /// A wrapped paragraph as one line. Chinese and Japanese wrap within words, and get no space.
    package var unwrapped: String {
        split(separator: "\n").reduce(into: "") { text, line in
            guard let last = text.last(where: { $0 != " " }),
                let first = line.first(where: { $0 != " " })
            else {
                text += line
                return
            }
            while text.last == " " { text.removeLast() }
            let isWithinWord: Bool = last.isWrittenWithoutSpaces && first.isWrittenWithoutSpaces
            let touchesPunctuation: Bool = [last, first].contains {
                $0.isWrittenWithoutSpaces && $0.isPunctuation
            }
            text += (isWithinWord || touchesPunctuation ? "" : " ") + line.drop { $0 == " " }
        }
    }
}

extension Character {
    /// Whether it is a Chinese or Japanese letter or punctuation mark. Korean has spaces.
    var isWrittenWithoutSpaces: Bool {
        let punctuationAndKana: ClosedRange<UInt32> = 0x3000...0x30FF
        let fullWidthForms: ClosedRange<UInt32> = 0xFF00...0xFF9F
        return unicodeScalars.contains {
            $0.properties.isIdeographic || punctuationAndKana.contains($0.value)
                || fullWidthForms.contains($0.value)
        }
    }
}
