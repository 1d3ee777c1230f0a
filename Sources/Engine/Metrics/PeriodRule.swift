/// Decides which changes start the dashboard's statistics again.
///
/// A change of settings starts them again, because an average over two configurations describes
/// neither. A fault does not, because its cost is part of the result.
///
/// Adding anti-entropy to a protocol is an exception: a partition switches it on, and the cost of
/// that partition belongs beside the latencies before it.
package struct PeriodRule: Sendable {
    /// The protocol in force; nil if it is not known.
    var broadcastProtocol: BroadcastProtocol?

    package init(broadcastProtocol: BroadcastProtocol? = nil) {
        self.broadcastProtocol = broadcastProtocol
    }

    /// Records `change`, and returns true if a new period begins with it.
    package mutating func begins(with change: LiveChange) -> Bool {
        switch change {
        case .nemesis: return false
        case .overlay, .network, .rate, .pace: return true
        case .broadcastProtocol(let new):
            var unrepaired = new
            unrepaired.antiEntropy = nil
            defer { broadcastProtocol = new }
            return unrepaired != broadcastProtocol || new.antiEntropy == nil
                || new.rule.sendsNothing
        }
    }
}
