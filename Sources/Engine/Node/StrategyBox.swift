/// A node's `DisseminationStrategy`, stored on the heap and copied on write.
///
/// A cluster may have a million nodes, and simple rules, such as the flood, need no strategy. An
/// optional box takes one word in each node, where an `any DisseminationStrategy` would take five.
///
/// The box forwards each mutating method to the strategy. A property wrapper would need less code,
/// but its accessors allocate on each call.
struct StrategyBox: Sendable {
    /// Exactly one element. The array provides the heap storage and the copying on write.
    private var storage: [any DisseminationStrategy]

    init(_ strategy: any DisseminationStrategy) { storage = [strategy] }

    var base: any DisseminationStrategy { storage[0] }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        storage[0].take(value, from: source, on: &host)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        storage[0].receive(values, controlMessage, from: source, on: &host)
    }

    mutating func start(on host: inout some NodeHost) { storage[0].start(on: &host) }

    mutating func flush(on host: inout some NodeHost) { storage[0].flush(on: &host) }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        storage[0].fire(timer, on: &host)
    }

    mutating func change(to newProtocol: BroadcastProtocol, on host: inout some NodeHost) -> Bool {
        storage[0].change(to: newProtocol, on: &host)
    }

    // MARK: Capabilities

    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        storage[0].exchange(with: peers, on: &host)
    }

    mutating func announceRestart(on host: inout some NodeHost) {
        storage[0].announceRestart(on: &host)
    }

    mutating func stall() { storage[0].stall() }

    mutating func resume(on host: inout some NodeHost) { storage[0].resume(on: &host) }

    mutating func handleManualBroadcast() { storage[0].handleManualBroadcast() }

    mutating func stop(on host: inout some NodeHost) { storage[0].stop(on: &host) }
}
