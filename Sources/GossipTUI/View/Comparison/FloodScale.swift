import Engine
import Text

/// The unit of the axis of an `OriginPlot`: hops, milliseconds or seconds.
///
/// The plot shows floods that are computed from the graph, and not simulated. A flood's *length* is
/// its way from the origin to the last node, in hops or in microseconds.
struct FloodScale {
    let unit: String
    private let countsHops: Bool
    /// The length that makes one `unit`.
    private let lengthPerUnit: Int64

    /// Creates the scale of `floods`. Hops are certain, whereas a computed time would compete with
    /// the measured one, so times are used only if the links differ.
    init(of floods: [FloodProfile.Flood], overEqualLinks areEqual: Bool) {
        let longest = floods.map(\.time).reduce(.zero, max)
        countsHops = areEqual || longest == .zero

        if countsHops {
            unit = "hops"
            lengthPerUnit = 1
        } else if longest < .seconds(100) {
            unit = "ms"
            lengthPerUnit = 1_000
        } else {
            unit = "s"
            lengthPerUnit = 1_000_000
        }
    }

    /// Returns the hops or the microseconds of `flood`.
    func length(of flood: FloodProfile.Flood) -> Int64 {
        countsHops ? Int64(flood.hopCount) : flood.length
    }

    /// Returns a `length` as a number of units, with a decimal if it is a fraction below 10.
    func number(_ length: Int64) -> String {
        let number = Double(length) / Double(lengthPerUnit)
        return number < 10 && length % lengthPerUnit != 0 ? number.withOneDecimal : number.whole
    }
}
