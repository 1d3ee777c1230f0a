/// The workloads that the tester can run and judge.
package enum Workloads {
    /// All workloads. Those of the challenges are in the challenges' order.
    package static let all: [any MaelstromWorkload] = [
        EchoWorkload(), UniqueIDsWorkload(), BroadcastWorkload(), GSetWorkload(),
        CounterWorkload.growOnly, CounterWorkload.positiveNegative, KafkaWorkload(),
        TransactionWorkload.registers, TransactionWorkload.lists, LinKVWorkload(),
    ]

    /// Maelstrom's default workload.
    package static let standard: any MaelstromWorkload = LinKVWorkload()

    package static var names: [String] { all.map { $0.name } }

    package static func named(_ name: String) -> (any MaelstromWorkload)? {
        all.first { $0.name == name }
    }
}
