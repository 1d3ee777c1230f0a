/// The workloads that the tester can run and judge.
///
/// As in the Maelstrom test suite, a *workload*, such as `broadcast`, defines the requests that
/// clients send to the nodes, and the rules by which the replies are checked.
package enum Workloads {
    /// All workloads. Those that the Gossip Glomers challenges use are in the challenges' order.
    package static let all: [any MaelstromWorkload] = [
        EchoWorkload(), UniqueIDsWorkload(), BroadcastWorkload(), GSetWorkload(),
        CounterWorkload.growOnly, CounterWorkload.positiveNegative, KafkaWorkload(),
        TransactionWorkload.registers, TransactionWorkload.lists, LinKVWorkload(),
    ]

    /// Maelstrom's default workload.
    package static let standard: any MaelstromWorkload = LinKVWorkload()

    /// The names of all workloads.
    package static var names: [String] { all.map { $0.name } }

    /// Returns the workload called `name`; nil if there is none.
    package static func named(_ name: String) -> (any MaelstromWorkload)? {
        all.first { $0.name == name }
    }
}
