import ArgumentParser
import Engine
import Maelstrom

@testable import Harness

/// A broadcast node whose habits can be changed one by one, as the advice asks.
struct CostlyNode: Sendable {
    var topology = "tree4"
    /// The centre of a star that replaces the topology.
    var hub: String?
    /// True if, without a `hub`, the node sends its own values to all nodes, and forwards none.
    var sendsDirectly = false
    var sendsBack = false
    /// The time after which an unacknowledged message is sent again; nil without acknowledgements.
    var timeout: TimeSpan?
    var batchInterval: TimeSpan?
    /// True if each new value is sent at once; nil to do so only without a `batchInterval`.
    var pushesImmediately: Bool?
    var sendsEmptyBatches = false
    /// True if each batch has all unacknowledged values, whatever the `timeout` is.
    var retriesInBatches = false
    /// The time between whole sets.
    var repairInterval: TimeSpan?
    var repairsOneNeighbor = false
    var forwardsRepairs = false
    var pushes = true
    /// The key of the values, and a number that disguises them.
    var key = "messages"
    var offset = 0

    func run(_ options: String...) throws -> ScriptedRun { try ScriptedRun(plan(options), program) }

    func plan(_ options: [String]) throws -> TestPlan {
        let arguments = ["--bin", "/bin/sh", "--seed", "1", "--topology", topology] + options
        return try TestOptions.parse(arguments).plan()
    }

    func program(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        var batches: [String: Set<Int>] = [:]
        var forwards = pushes
        values.onNewValue = { value, source in
            if sendsDirectly && hub == nil && node.others.contains(source) { return }
            for peer in peers(of: node) where forwards && (peer != source || sendsBack) {
                if pushesImmediately ?? (batchInterval == nil) {
                    push([value], to: peer, from: node)
                }
                if batchInterval != nil { batches[peer, default: []].insert(value) }
            }
        }

        node.on("gossip") { message in
            forwards = pushes && (forwardsRepairs || message["whole"] == .null)
            for number in message[key].numbers {
                values.learn(number - offset, from: message.source)
            }
            forwards = pushes

            // This acknowledgement has no type, and lists its values.
            if message["msg_id"] != .null {
                node.send(
                    ["in_reply_to": message["msg_id"], key: message[key]], to: message.source)
            }
        }

        every(batchInterval, on: node) {
            for peer in peers(of: node) {
                let batch = batches[peer] ?? []
                guard sendsEmptyBatches || !batch.isEmpty else { continue }
                if retriesInBatches {
                    node.ask(peer, body(batch)) { _ in batches[peer]?.subtract(batch) }
                } else {
                    batches[peer] = nil
                    push(batch, to: peer, from: node)
                }
            }
        }
        every(repairInterval, on: node) { repair(values.all, from: node) }
    }

    private func peers(of node: ScriptedNode) -> [String] {
        guard let hub else { return sendsDirectly ? node.others : node.neighbors }
        return node.name == hub ? node.others : [hub]
    }

    /// Starts a timer. Real programs start at different times, so its phase is random.
    private func every(_ interval: TimeSpan?, on node: ScriptedNode, _ action: @escaping () -> Void)
    {
        guard let interval else { return }
        let phase = Int64.random(in: 0..<interval.microseconds, using: &node.random)
        node.after(.microseconds(phase)) { [unowned node] in
            action()
            node.every(interval, action)
        }
    }

    private func body(_ values: Set<Int>) -> JSONObject {
        ["type": "gossip", key: .numbers(values.map { $0 + offset })]
    }

    private func push(_ values: Set<Int>, to peer: String, from node: ScriptedNode) {
        guard let timeout else { return node.send(body(values), to: peer) }
        var isAcknowledged = false
        func attempt() {
            guard !isAcknowledged else { return }
            node.ask(peer, body(values)) { _ in isAcknowledged = true }
            node.after(timeout, attempt)
        }
        attempt()
    }

    private func repair(_ values: Set<Int>, from node: ScriptedNode) {
        guard !values.isEmpty else { return }
        var wholeSet = body(values)
        wholeSet["whole"] = true

        let peers = peers(of: node).shuffled(using: &node.random)
        for peer in peers.prefix(repairsOneNeighbor ? 1 : .max) { node.send(wholeSet, to: peer) }
    }
}
