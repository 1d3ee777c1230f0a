/// A protocol's own part of the report on a run.
package struct ProtocolReport: Hashable, Sendable {
    package struct Progress: Hashable, Sendable {
        package let goal: ProtocolGoal
        /// True if the goal is met now. Otherwise the report calls the run invalid.
        package let isMet: Bool
        /// The words that say why the goal is met or missed.
        package let verdict: String
        /// The number of rounds until the goal was first met; nil before.
        package let rounds: Int?
        /// True if more rounds would still change the result.
        package let isChanging: Bool
    }

    /// The name of the protocol. If the run has switched protocols, the report is about the last.
    package internal(set) var name = ""
    package var metrics: ProtocolMetricValues = [:]
    /// The protocol's lines in the text report. If it is empty, the report lists `metrics` instead.
    package var lines: [ProtocolField] = []
    /// The protocol's keys and values in the JSON report. If it is empty, the report lists
    /// `metrics` instead.
    package var jsonFields: [ProtocolField] = []
    /// Nil unless the protocol has a goal.
    package var progress: Progress?
}

/// The result that a protocol works towards, if that is not the spread of values.
package struct ProtocolGoal: Hashable, Sendable {
    /// The results of the nodes, as a plural noun phrase: `the estimates`.
    package let subject: String
    /// The condition for convergence, as a clause: `every estimate is within 0.1 %`.
    package let condition: String
}

/// A named part of a protocol's state.
package struct ProtocolField: Hashable, Sendable {
    package enum Value: Hashable, Sendable {
        /// A number; nil if there is nothing to measure.
        case number(Double?)
        case flag(Bool)
        case text(String)
        /// Nodes, which are shown by their names.
        case nodes([NodeID])
        case values([ValueID])
    }

    package let name: String
    package let value: Value

    package init(_ name: String, _ value: Value) {
        self.name = name
        self.value = value
    }
}

/// A node's own account of its state.
package struct NodeReport: Hashable, Sendable {
    package var fields: [ProtocolField]
    /// The peers that the node has chosen to send values to; nil if it does not choose any.
    package var links: [NodeID]?

    package init(fields: [ProtocolField] = [], links: [NodeID]? = nil) {
        self.fields = fields
        self.links = links
    }
}
