/// A protocol's own part of the report on a run.
package struct ProtocolReport: Hashable, Sendable {
    /// The progress of a protocol towards its `ProtocolGoal`.
    package struct Progress: Hashable, Sendable {
        package let goal: ProtocolGoal
        /// True if the goal is met now. Otherwise the run is invalid.
        package let isMet: Bool
        /// The reason for `isMet`, as a clause.
        package let verdict: String
        /// The number of rounds until the goal was first met; nil before.
        package let rounds: Int?
        /// True if more rounds would still change the result.
        package let isChanging: Bool
    }

    /// The name of the protocol, which is the last one of the run.
    package internal(set) var name = ""
    package var metrics: ProtocolMetricValues = [:]
    /// The lines of the text report; empty to list the metrics.
    package var lines: [ProtocolField] = []
    /// The members of the JSON report; empty to list the metrics.
    package var members: [ProtocolField] = []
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
