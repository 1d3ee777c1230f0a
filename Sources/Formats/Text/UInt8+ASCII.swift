extension UInt8 {
    /// The byte as a character, for comparison with ASCII literals.
    var ascii: Unicode.Scalar { Unicode.Scalar(self) }

    var isASCIIDigit: Bool { self >= 0x30 && self <= 0x39 }
}
