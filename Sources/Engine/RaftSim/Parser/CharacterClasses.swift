/// How the script language classifies bytes and characters: UTF-8, plain and invisible ones.
package enum CharacterClasses {
    /// The scalar that begins at `at` and its length in bytes; nil if the bytes are not UTF-8.
    static func scalar(in bytes: [UInt8], at: Int, end: Int) -> (Unicode.Scalar, Int)? {
        let first = bytes[at]
        if first < 0x80 { return (Unicode.Scalar(first), 1) }
        var (parser, rest) = (UTF8.ForwardParser(), bytes[at..<end].makeIterator())
        guard case .valid(let encoded) = parser.parseScalar(from: &rest) else { return nil }
        return (UTF8.decode(encoded), encoded.count)
    }

    /// Whether `scalar` is a control character, which a script may contain only as an escape.
    package static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        scalar.value < 0x20 || (0x7F...0x9F).contains(scalar.value)
    }

    /// Whether `scalar` is one of the spaces of web pages and word processors, such as the
    /// no-break, the thin or the ideographic space.
    package static func isCopiedSpace(_ scalar: Unicode.Scalar) -> Bool {
        !scalar.isASCII && scalar.properties.generalCategory == .spaceSeparator
    }

    /// Characters that look like a space, are invisible or change the writing direction. Outside
    /// quotes they would make two different words look the same.
    package static func isDeceptive(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0xA0, 0xAD, 0x61C, 0x1680, 0x180E, 0x2000...0x200B, 0x200E...0x200F,
            0x2028...0x202F, 0x205F...0x206F, 0x3000, 0xFEFF, 0xFFF9...0xFFFB, 0xE0000...0xE007F:
            true
        default: false
        }
    }

    static func hexValue(_ byte: UInt8) -> UInt32? {
        Character(Unicode.Scalar(byte)).hexDigitValue.map { UInt32($0) }
    }

    static func isHidden(_ scalar: Unicode.Scalar) -> Bool {
        isControl(scalar) || isDeceptive(scalar)
    }
}
