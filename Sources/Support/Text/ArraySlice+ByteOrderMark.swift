extension ArraySlice<UInt8> {
    /// The bytes without the byte-order mark with which some editors begin a file in UTF-8.
    package var withoutByteOrderMark: ArraySlice<UInt8> {
        let mark = "\u{FEFF}".utf8
        return starts(with: mark) ? dropFirst(mark.count) : self
    }
}
