@testable import Engine

/// Parts of the simulated state that only tests read.
extension Simulator {
    func values(at node: NodeID) -> ValueSet { simulation.holdings.values(at: node) }

    func neighbors(of node: NodeID) -> [NodeID] { Array(simulation.links.neighbors(of: node)) }

    func protocolInUse(by node: NodeID) -> BroadcastProtocol {
        cluster.nodes.all[node.index].protocolInUse
    }

    var nodeStates: [NodeState] { simulation.outages.states }

    var blockedLinks: BlockedLinks { simulation.network.blockedLinks }

    var faultsInForce: [Fault] { simulation.faults.active.map(\.fault) }

    var inFlight: [Transfer] { simulation.messagesInFlight().messages }
}

extension SimulatedCluster {
    func values(at node: NodeID) -> ValueSet { simulation.holdings.values(at: node) }
}
