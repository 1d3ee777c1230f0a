/// Bytes as ASCII characters, for the parsers that read UTF-8 byte by byte.
extension UInt8 {
    static var lineFeed: UInt8 { 0x0A }
    static var carriageReturn: UInt8 { 0x0D }
    static var space: UInt8 { 0x20 }

    /// The byte as a character, for comparison with ASCII literals: `byte.ascii == "#"`.
    var ascii: Unicode.Scalar { Unicode.Scalar(self) }

    var isASCII: Bool { self < 0x80 }

    var isASCIIDigit: Bool { self >= UInt8(ascii: "0") && self <= UInt8(ascii: "9") }

    var isASCIILetter: Bool {
        // The two cases of a letter differ only in this bit.
        let lowercase = self | 0x20
        return lowercase >= UInt8(ascii: "a") && lowercase <= UInt8(ascii: "z")
    }

    /// True for a space, and for the control characters below it, such as tabs and line breaks.
    var isSpaceOrControl: Bool { self <= .space }
}
