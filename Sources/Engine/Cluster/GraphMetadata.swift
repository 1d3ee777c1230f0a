/// The facts about a graph's file that are not part of the graph. They are not saved when a
/// run is stored.
///
/// The reader of the file collects them. They serve mainly to derive the latencies of the links,
/// from an attribute of the links or from the locations of the nodes.
package struct GraphMetadata: Sendable {
    /// A column or an attribute of the file that gives each link a number, such as a latency.
    package struct LinkAttribute: Sendable {
        /// The heading of the column, or the key of the attribute. A column without a heading is
        /// named by its number, counted from 1.
        package let name: String
        package var values: [LinkValue] = []
        /// The unit that the file names for the column, as in a title; nil if there is none.
        package var unit: String?
        /// The error for a run that uses the column, if the file leaves its unit in doubt.
        package var unitProblem: String?

        package init(name: String) { self.name = name }
    }

    /// The value of an attribute for one link, as the file has it.
    package struct LinkValue: Sendable {
        package var source: NodeID
        package var target: NodeID
        /// True if the link leads only from `source` to `target`.
        package let isDirected: Bool
        /// The value, not yet parsed as a number.
        package let text: String

        package init(source: NodeID, target: NodeID, isDirected: Bool, text: String) {
            self.source = source
            self.target = target
            self.isDirected = isDirected
            self.text = text
        }
    }

    /// The name of the format in which the file was read; nil if there was no file.
    package var format: String?
    /// True if the user named the format; false if it was detected.
    package var isFormatGiven = false
    package var warnings: [String] = []
    package var linkAttributes: [LinkAttribute] = []
    /// The evidence in the titles and comments, for all columns.
    package var roundTripEvidence = RoundTripEvidence.absent
    /// True if semicolons separate the cells of the file's table. This suggests that its numbers
    /// are written with a decimal comma, as in `1,5`.
    package var hasSemicolons = false
    /// Entry i is the longitude (x) and latitude (y) of node i, in degrees; nil if the file
    /// gives none. Empty if no node has them.
    package var locations: [TopologyGraph.Position?] = []

    package init() {}
}
