import Engine
import Text

/// The unit of the axis of an `OriginPlot`: hops, milliseconds or seconds.
///
/// The plot shows floods that are computed from the graph, and not simulated. A flood's *length* is
/// the distance from its origin to the last node that it reaches, in hops or in microseconds.
struct FloodScale {
    let unit: String
    private let countsHops: Bool
    /// The length that makes one `unit`.
    private let lengthPerUnit: Int64

    /// The time from which the axis counts seconds instead of milliseconds.
    private static let minTimeForSeconds = TimeSpan.seconds(100)

    /// Creates the scale for `floods`.
    ///
    /// The scale counts hops where it can. A computed time may differ from the measured time that
    /// the screen also shows, and the user would see two figures for one thing. Times are needed
    /// only if the links have different latencies, because fewer hops may then take longer.
    init(of floods: [FloodProfile.Flood], overEqualLinks hasEqualLinks: Bool) {
        let longest = floods.map(\.time).reduce(.zero, max)
        let areLinksInstant = longest == .zero
        countsHops = hasEqualLinks || areLinksInstant

        if countsHops {
            unit = "hops"
            lengthPerUnit = 1
        } else if longest < Self.minTimeForSeconds {
            unit = "ms"
            lengthPerUnit = 1_000
        } else {
            unit = "s"
            lengthPerUnit = 1_000_000
        }
    }

    /// Returns the length of `flood`: its hops if the scale counts hops, or else its microseconds.
    func length(of flood: FloodProfile.Flood) -> Int64 {
        let hops = Int64(flood.hopCount)
        if countsHops { return hops }
        if flood.time > .zero { return flood.time.microseconds }

        // A flood that takes no time counts one microsecond for each hop.
        return hops
    }

    /// Returns a `length` as a label in this scale's unit, such as `7`, `2.5` or `120`. Only
    /// numbers below 10 get a decimal.
    func label(_ length: Int64) -> String {
        let units = Double(length) / Double(lengthPerUnit)
        let isWhole = length % lengthPerUnit == 0
        return units < 10 && !isWhole ? units.withOneDecimal : units.withNoDecimals
    }
}
