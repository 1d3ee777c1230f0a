import Drawing
import Engine

/// The state of the *spread*, the view that draws the tree along which one value reached the nodes.
/// It can take the place of the map.
///
/// `SpreadPane` usually lays the tree out from a forecast of the value's arrivals, so that the
/// picture stays steady while the value is still spreading.
struct SpreadState: Hashable {
    /// The arrivals that the shown value will have in one cluster.
    struct Forecast: Hashable {
        let arrivals: ValueArrivals
        /// The user's commands that the forecast takes into account. A further command, such as a
        /// cut, may change the arrivals.
        let commands: [RunHistory.Entry]

        /// Returns true if the arrivals so far are those of the forecast.
        func agrees(with actual: ValueArrivals) -> Bool {
            arrivals.value == actual.value && arrivals.arrivals.starts(with: actual.arrivals)
        }
    }

    /// True if the spread takes the place of the map.
    var isShown = false
    /// Entry i is the forecast for cluster i; nil where there is none.
    var forecasts: [Forecast?] = []
    /// True if the pane that lists the value's hops shows those to the selected node, and not those
    /// to the last node that got the value.
    var followsSelection = false
}

extension ViewKind {
    /// The map view with the spread in place of the map.
    static let spread = ViewKind(named: "spread")
}
