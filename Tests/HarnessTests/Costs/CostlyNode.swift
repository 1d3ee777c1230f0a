import ArgumentParser
import Engine
import Maelstrom

@testable import Harness

/// A broadcast node whose habits can be changed one by one, as the advice asks.
struct CostlyNode: Sendable {
    var topology = "tree4"
    var sendsBack = false
    /// The time after which an unacknowledged message is sent again; nil without acknowledgements.
    var timeout: TimeSpan?
    var batchInterval: TimeSpan?
    var sendsEmptyBatches = false
    var repairInterval: TimeSpan?
    var pushes = true
    /// The key of the values, and a number that disguises them.
    var key = "messages"
    var offset = 0

    func run(_ options: String...) throws -> ScriptedRun {
        let arguments = ["--bin", "/bin/sh", "--seed", "1", "--topology", topology] + options
        return try ScriptedRun(TestOptions.parse(arguments).plan(), program)
    }

    private func program(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        var batches: [String: [Int]] = [:]
        values.onNewValue = { value, source in
            for peer in node.neighbors where pushes && (peer != source || sendsBack) {
                if batchInterval == nil {
                    push([value], to: peer, from: node)
                } else {
                    batches[peer, default: []].append(value)
                }
            }
        }

        node.on("gossip") { message in
            for number in message[key].numbers {
                values.learn(number - offset, from: message.source)
            }
            // This acknowledgement has no type, and lists its values.
            if message["msg_id"] != .null {
                node.send(
                    ["in_reply_to": message["msg_id"], key: message[key]], to: message.source)
            }
        }

        if let batchInterval {
            node.every(batchInterval) {
                for peer in node.neighbors where sendsEmptyBatches || batches[peer] != nil {
                    push(batches.removeValue(forKey: peer) ?? [], to: peer, from: node)
                }
            }
        }
        if let repairInterval {
            node.every(repairInterval) {
                for peer in node.neighbors { node.send(body(Array(values.all)), to: peer) }
            }
        }
    }

    private func body(_ values: [Int]) -> JSONObject {
        ["type": "gossip", key: .numbers(values.map { $0 + offset })]
    }

    private func push(_ values: [Int], to peer: String, from node: ScriptedNode) {
        guard let timeout else { return node.send(body(values), to: peer) }
        var isAcknowledged = false
        func attempt() {
            guard !isAcknowledged else { return }
            node.ask(peer, body(values)) { _ in isAcknowledged = true }
            node.after(timeout, attempt)
        }
        attempt()
    }
}
