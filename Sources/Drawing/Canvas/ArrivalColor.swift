/// The background colour of a node, which shows when a value arrived there. `Theme` maps the styles
/// `heard0` to `heard9` to the colours in `all`.
///
/// Orange means that a fault has made it late, and blue that none has. Both run from bright (early)
/// to dark, and the darkest is still visible on a projector. The scale is safe for red-green colour
/// blindness. It avoids black and white, the usual backgrounds, and the colours that have other
/// meanings: green for complete values, and red for faults.
package struct ArrivalColor: Hashable, Sendable {
    /// The index in the 256-colour palette.
    package let number: Int16
    /// The nearest of the basic terminal colours, for terminals without that palette.
    package let basic: Int16
    /// The density of the stipple that darkens the basic colour, 0...2. More would hide the colour.
    package let dots: Int
    /// True if dark text can be read on it.
    package let isBright: Bool

    /// The colours from the earliest to the latest moment.
    package static let all = usual + late

    /// The grey of a node at which the value has not arrived.
    static let absent = ArrivalColor(number: 238, basic: 7, dots: 0, isBright: false)
    /// The turquoise of a message whose batch includes the value that the dashboard follows. It
    /// must not look like a node.
    static let batch = ArrivalColor(number: 50, basic: 6, dots: 0, isBright: true)
    /// All colours that serve as backgrounds.
    package static let backgrounds = all + [absent, batch]

    /// The colours for arrivals that are not late.
    package static let usual = [
        ArrivalColor(number: 189, basic: 6, dots: 0, isBright: true),
        ArrivalColor(number: 81, basic: 6, dots: 0, isBright: true),
        ArrivalColor(number: 39, basic: 6, dots: 1, isBright: true),
        ArrivalColor(number: 33, basic: 6, dots: 1, isBright: true),
        ArrivalColor(number: 27, basic: 6, dots: 2, isBright: false),
        ArrivalColor(number: 25, basic: 6, dots: 2, isBright: false),
    ]

    /// The colours for late arrivals.
    package static let late = [
        ArrivalColor(number: 215, basic: 3, dots: 0, isBright: true),
        ArrivalColor(number: 208, basic: 3, dots: 0, isBright: true),
        ArrivalColor(number: 137, basic: 3, dots: 1, isBright: true),
        ArrivalColor(number: 130, basic: 3, dots: 2, isBright: false),
    ]

    /// The palette index for text on this background: black or white.
    package var ink: Int16 { isBright ? 16 : 231 }

    /// The colour in RGB notation: `#00af87`.
    package var hexadecimal: String { Self.hexadecimal(number) }

    /// Returns the RGB notation of a colour in the palette's cube or grey ramp, 16...255.
    package static func hexadecimal(_ number: Int16) -> String {
        // The grey ramp, 232...255, starts at 8 and rises in steps of 10.
        if number >= 232 {
            let level = 8 + 10 * (Int(number) - 232)
            // The level is repeated for red, green and blue. The extra digit keeps leading zeros.
            return "#" + String(0x100_0000 + level * 0x01_0101, radix: 16).dropFirst()
        }

        // In the cube, red, green and blue are the three digits of the index in base 6.
        let index = Int(number) - 16
        let levels = ["00", "5f", "87", "af", "d7", "ff"]
        return "#" + [index / 36, index / 6 % 6, index % 6].map { levels[$0] }.joined()
    }
}
