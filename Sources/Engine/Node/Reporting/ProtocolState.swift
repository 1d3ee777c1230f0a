import Text

/// A protocol's own part of a snapshot of the cluster: what its `ProtocolMonitor` wants the
/// dashboard to show. It is plain data, so that the views need not know the protocol.
package struct ProtocolState: Hashable, Sendable {
    /// The protocol's most important result, which the dashboard shows in large digits. It replaces
    /// the usual headline, the time that a value took to reach the last node.
    package struct Headline: Hashable, Sendable {
        /// The words above the number.
        package let heading: String
        /// Nil while there is no result.
        package let number: String?
        package let unit: String
        /// Sentences below the number, most important first.
        package var notes: [String]
        /// The value that the result is about; nil if it is about the cluster.
        package var value: ValueID?
        /// The wordings of the result as the map's caption, for screens without room for large
        /// digits. Empty to keep the usual caption.
        package var captions: [String] = []

        package init(
            _ heading: String, _ number: String? = nil, _ unit: String = "", notes: [String] = []
        ) {
            self.heading = heading
            self.number = number
            self.unit = unit
            self.notes = notes
        }

        /// Returns a share in percent, with about three digits and without the % sign: `0`, `0.25`,
        /// `14.5`, `100`.
        static func percent(_ share: Double) -> String {
            let percent = share * 100
            let roundsToHundredOrMore = percent >= 99.95
            if percent == 0 || roundsToHundredOrMore { return percent.fixed(0) }

            let roundsToLessThanTen = percent < 9.995
            return percent.fixed(roundsToLessThanTen ? 2 : 1)
        }
    }

    package var metrics: ProtocolMetricValues = [:]
    /// False if the run has no values, so that no pane should speak of them.
    package var hasValues = true
    package var headline: Headline?
    /// The symbols and colours of the nodes on the map: one `Marking` for the whole cluster, or one
    /// for each recent value.
    package var markings: [Marking] = []
    /// The charts that replace the panes about values, the most important first.
    package var charts: [ProtocolChart] = []
    /// Entry i holds the nodes that node i sends to, if the nodes choose their own links; otherwise
    /// nil.
    package var links: [[NodeID]]?
    /// The node around which the `links` are drawn as a star; nil if they have no such form.
    package var center: NodeID?

    /// Returns the marking about `value` or, failing that, the marking of the whole cluster.
    package func marking(about value: ValueID?) -> Marking? {
        markings.last { $0.value == value } ?? markings.last { $0.value == nil }
    }
}

/// The course of a quantity over time.
package struct ProtocolChart: Hashable, Sendable {
    package struct Sample: Hashable, Sendable {
        package let instant: Instant
        /// The lowest and the highest value, between which a bar is drawn; nil if there is none.
        package let range: ClosedRange<Double>?
        /// True if the quantity is where it should be, so that the bar has the colour of success.
        package var isOnTarget = false
        /// The parts of a stacked bar, from the bottom; nil for a plain bar over the `range`.
        package var parts: [Part]?
        /// The mean, which is drawn as a curve over the `range`; nil for none.
        package var mean: Double?
    }

    /// A part of a stacked bar: the number of nodes that have one mark (a `NodeMark`) on the map.
    package struct Part: Hashable, Sendable {
        package let symbol: Unicode.Scalar
        package var count = 0
        /// The colour of the part, as a `NodeMark.shade`.
        package var shade = 0
    }

    package enum Axis: Hashable, Sendable {
        /// Numbers on a linear axis that covers the samples.
        case linear
        /// Shares from 0.001 % to 100 % on a logarithmic axis.
        case logarithmicShare
    }

    /// A part of the line below the chart: `true mean 13.00`.
    package struct Note: Hashable, Sendable {
        package var label = ""
        package var value = ""
        package var isWarning = false
    }

    /// The quantity in one word.
    package let name: String
    /// The words that follow the name in a title.
    package let subtitle: String
    package let axis: Axis
    /// The value at which a line is drawn across the chart.
    package let target: Double
    /// The samples, oldest first.
    package let samples: [Sample]
    /// The notes, most important first.
    package let notes: [Note]
}
