import Engine
import Formats
import Maelstrom

extension NodeSettings {
    /// The first lines of the node's log: what it runs, and a warning if that loses values.
    var introduction: [String] {
        var scenario = Scenario()
        scenario.broadcastProtocol = broadcastProtocol
        let links =
            broadcastProtocol.routing == .given
            ? ", over \(overlay?.title ?? "Maelstrom's topology")" : ""
        let summary = "running \(scenario.protocolSummary)\(links)"
        guard broadcastProtocol.survivesPartitions == false else { return [summary] }

        let losses = broadcastProtocol.repair == nil ? "losses" : "older losses"
        let warning =
            "warning: nothing repairs \(losses), so a partition or a crash loses values; "
            + "add '--gossip-mode push', or begin with the preset 'default-node'"
        return [summary, warning]
    }
}
