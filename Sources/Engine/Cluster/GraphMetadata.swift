/// The facts about a graph's file that are not part of the graph. Stored runs do not have them.
///
/// The reader of the file collects them. They serve mainly to derive the latencies of the links,
/// from an attribute of the links or from the locations of the nodes.
package struct GraphMetadata: Sendable {
    /// A column or an attribute of the file that gives each link a number, such as a latency.
    package struct LinkAttribute: Sendable {
        /// The heading or key; for a column without a heading, its number from 1.
        package let name: String
        package var values: [LinkValue] = []

        package init(name: String) { self.name = name }
    }

    /// The value of an attribute for one link, as the file has it.
    package struct LinkValue: Sendable {
        package var source: NodeID
        package var target: NodeID
        package let isDirected: Bool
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
    /// True if the user chose the format.
    package var isFormatGiven = false
    /// The remarks of the file's reader.
    package var warnings: [String] = []
    package var linkAttributes: [LinkAttribute] = []
    /// True if semicolons separate the cells, which suggests decimal commas.
    package var hasSemicolons = false
    /// Entry i is the longitude (x) and latitude (y) of node i, in degrees; empty if no node has
    /// them.
    package var locations: [TopologyGraph.Position?] = []

    package init() {}
}
