/// The appearance of a node on the map.
package struct NodeMark: Hashable, Sendable {
    package static let shades = -4...4

    /// The character that stands beside the node's name.
    package let symbol: Unicode.Scalar
    /// The node's colour: blue below zero, green at zero and orange above, darker with the
    /// distance.
    package let shade: Int
    /// The words for the legend.
    package let meaning: String

    package init(_ symbol: Unicode.Scalar, shade: Int, _ meaning: String = "") {
        precondition(Self.shades.contains(shade), "a shade is in \(Self.shades), not \(shade)")
        self.symbol = symbol
        self.shade = shade
        self.meaning = meaning
    }
}

/// The marks that a protocol puts on the map, with their legend and a caption.
///
/// Nodes are grouped by mark, so that a marking takes a few bits per node.
package struct Marking: Hashable, Sendable {
    package struct Group: Hashable, Sendable {
        package let mark: NodeMark
        package var nodes = NodeSet()
    }

    /// The legend for marks that are the steps of a scale from low to high numbers. It labels only
    /// the two ends and the middle, rather than each mark.
    package struct Scale: Hashable, Sendable {
        /// The labels of the first mark, of the middle mark (shade 0), and of the last mark.
        package let low: String
        package let middle: String
        package let high: String
    }

    /// The sentence below the map.
    package struct Caption: Hashable, Sendable {
        package enum Tone: Hashable, Sendable {
            case neutral
            case success
            case warning
        }

        /// The wordings of the sentence.
        package let versions: [String]
        package var tone = Tone.neutral

        static let noNode = Caption(versions: ["no node is running"], tone: .warning)
    }

    /// Empty groups for the steps of a `Scale`, one for each shade, with the symbols 1 to 9.
    static var scaleGroups: [Group] {
        zip("123456789".unicodeScalars, NodeMark.shades).map {
            Group(mark: NodeMark($0, shade: $1))
        }
    }

    /// The value that the marks are about; nil if they are about the nodes.
    package var value: ValueID?
    /// The groups, in the order of the legend. No node is in two of them.
    package var groups: [Group] = []
    /// False if the map should show only the marks' symbols, and not their shades. Each node then
    /// keeps its usual colour, which shows when a value arrived there.
    package var hasColors = true
    /// Entry i is the number below the name of node i, or nil; empty if no node has a number.
    package var numbers: [Double?] = []
    /// The legend if the marks form a scale; nil if the legend lists the `meaning` of each mark.
    package var scale: Scale?
    /// The meaning of a node without a mark; nil to leave it out of the legend.
    package var unmarkedMeaning: String?
    /// The sentence below the map; nil to leave it to the protocol's headline or the dashboard.
    package var caption: Caption?

    /// Returns the mark of `node`; nil if it has none. O(groups).
    package func mark(of node: NodeID) -> NodeMark? {
        groups.first { $0.nodes.contains(node) }?.mark
    }
}
