import Engine
import Text

/// The unit in which computed floods are shown.
struct FloodScale {
    let unit: String
    private let countsHops: Bool
    /// The `length` of a flood per unit.
    private let size: Int64

    /// Creates the scale of `floods`. Hops are certain, whereas a computed time would compete with
    /// the measured one, so times are used only if the links differ.
    init(of floods: [FloodProfile.Flood], overEqualLinks areEqual: Bool) {
        let longest = floods.map(\.time).reduce(.zero, max)
        countsHops = areEqual || longest == .zero

        if countsHops {
            unit = "hops"
            size = 1
        } else if longest < .seconds(100) {
            unit = "ms"
            size = 1_000
        } else {
            unit = "s"
            size = 1_000_000
        }
    }

    /// Returns the hops or the microseconds of `flood`.
    func length(of flood: FloodProfile.Flood) -> Int64 {
        countsHops ? Int64(flood.hopCount) : flood.length
    }

    /// Returns the `length` of a flood without its unit.
    func number(_ length: Int64) -> String {
        let number = Double(length) / Double(size)
        return number < 10 && length % size != 0 ? number.withOneDecimal : number.whole
    }
}
