/// Turns the bytes from the terminal into characters, in the encoding of the locale.
///
/// Not all input is text. An 8-bit control character or a coordinate of the mouse may be a byte
/// that is invalid in UTF-8. Curses' `wget_wch` would drop it together with the bytes after it, and
/// the rest of its sequence would be read as keys. Here, each such byte becomes one input.
struct CharacterDecoder {
    /// The codes for bytes that are no character, and for the start of a character.
    private static let invalid: Int32 = -1
    private static let incomplete: Int32 = -2

    private static let eightBitControls: ClosedRange<UInt8> = 0x80...0x9F

    /// The bytes of an incomplete character.
    private var pending: [CChar] = []

    /// Appends the inputs that `byte` completes.
    mutating func decode(_ byte: UInt8, into inputs: inout [CursesScreen.Input]) {
        let continuesCharacter = !pending.isEmpty
        pending.append(CChar(truncatingIfNeeded: byte))

        switch CursesScreen.code(of: pending) {
        case Self.incomplete: break
        case Self.invalid where continuesCharacter:
            pending.removeLast()
            breakOffCharacter(into: &inputs)
            decode(byte, into: &inputs)
        case Self.invalid:
            pending.removeAll(keepingCapacity: true)
            let isControl = Self.eightBitControls.contains(byte)
            inputs.append(isControl ? .character(Unicode.Scalar(byte)) : .other)
        case let code:
            pending.removeAll(keepingCapacity: true)
            let scalar = Unicode.Scalar(UInt32(truncatingIfNeeded: code))
            inputs.append(scalar.map(CursesScreen.Input.character) ?? .other)
        }
    }

    /// Appends an input without a meaning for each byte of an incomplete character.
    mutating func breakOffCharacter(into inputs: inout [CursesScreen.Input]) {
        inputs += pending.map { _ in CursesScreen.Input.other }
        pending.removeAll(keepingCapacity: true)
    }
}
