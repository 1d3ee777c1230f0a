import Drawing

/// The numbers by which a terminal knows colours.
///
/// The dashboard names a colour by its index in the usual palette of 256 colours, and most
/// terminals take that index as it is. A *direct-colour* terminal, such as `xterm-direct`, takes
/// the red, green and blue of the colour instead, as the number 0xRRGGBB.
struct TerminalPalette {
    let colorCount: Int32

    /// The first colour after the basic colours, which keep their index on any terminal.
    private static let firstExtendedIndex: Int16 = 16

    /// Returns the terminal's number for the colour at `index` of the palette.
    func number(of index: Int16) -> Int32 {
        let hasDirectColor = colorCount >= 1 << 24
        guard hasDirectColor, index >= Self.firstExtendedIndex else { return Int32(index) }

        let digits = ArrivalColor.hexadecimal(index).dropFirst("#".count)
        guard let rgb = Int32(digits, radix: 16) else { return Int32(index) }

        // Even a direct-colour terminal may read numbers below 256 as indices. Those numbers are
        // black and the pure blues, so add an invisible trace of red and green to them.
        let traceOfRedAndGreen: Int32 = 0x01_0100
        return rgb < 256 ? rgb + traceOfRedAndGreen : rgb
    }
}
