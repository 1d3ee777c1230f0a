/// Decoding text in which UTF-8 is mixed with Windows-1252, which has one byte per character.
extension Array where Element == UInt8 {
    /// The text as UTF-8, with every invalid byte decoded as Windows-1252.
    ///
    /// In `5A FC 72`, the byte `FC` is invalid, and becomes `ü`. Valid UTF-8 stays as it is.
    package var utf8WithWindows1252Fallback: [UInt8] {
        var text: [UInt8] = []
        var parser = Unicode.UTF8.ForwardParser()
        var input = makeIterator()
        // The parser reports only the number of invalid bytes, so we keep track of their place.
        var offset = 0
        while true {
            switch parser.parseScalar(from: &input) {
            case .valid(let encodedScalar):
                text += encodedScalar
                offset += encodedScalar.count
            case .error(let length):
                for byte in self[offset..<offset + length] {
                    text += Self.windows1252[Int(byte)].utf8
                }
                offset += length
            case .emptyInput: return text
            }
        }
    }

    /// The characters of Windows-1252, by byte. Only 0x80 to 0x9F differ from Unicode's code
    /// points. Five of these are unassigned, and become the replacement character.
    private static let windows1252: [String] = {
        var characters = (UInt8.min...UInt8.max).map { String(Unicode.Scalar($0)) }
        let from0x80To0x9F = "€\u{FFFD}‚ƒ„…†‡ˆ‰Š‹Œ\u{FFFD}Ž\u{FFFD}\u{FFFD}‘’“”•–—˜™š›œ\u{FFFD}žŸ"
        characters.replaceSubrange(0x80...0x9F, with: from0x80To0x9F.map { String($0) })
        return characters
    }()
}
