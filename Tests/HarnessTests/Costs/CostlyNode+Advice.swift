import Engine
import Testing

/// The literal meaning of the advice. It is read as a user reads it, sentence by sentence.
extension CostlyNode {
    /// The edit for each sentence, in which `T` stands for a time.
    static let edits: [String: @Sendable (inout CostlyNode, TimeSpan?) -> Void] = [
        "Use a star: link n0 to every other node, and use no other links": { node, _ in
            node.hub = "n0"
        },
        "Forward each new value to all neighbours in parallel": { node, _ in node.sendsBack = true
        },
        "Forward each new value to all neighbours in parallel, except its sender": { node, _ in
            node.sendsBack = false
        },
        "Gossip with all neighbours in parallel, also about the values of other nodes": { node, _ in
            node.repairsOneNeighbor = false
        },
        "Do not send a value back to the node that it came from": { node, _ in
            node.sendsBack = false
        },
        "Acknowledge each message with values, and resend it \(retryRule)": retry,
        "Resend a value only \(retryRule)": retry,
        "Acknowledge each batch, and resend it only \(retryRule)": retry,
        "This survives partitions if you resend a value until it is acknowledged, and back off to "
            + "T at most": { node, time in
                let interval = node.retriesInBatches ? node.batchInterval : node.timeout
                #expect(interval ?? .seconds(60) <= time ?? .zero)
            },
        "Keep sending in batches, as often as now": { node, _ in
            #expect(node.batchInterval != nil)
        },
        "Never send a value immediately": { node, _ in node.pushesImmediately = false },
        "For each node that you send values to, collect the new ones, and send them in one batch "
            + "every T, unless it is empty": { node, time in
                node.batchInterval = time
                node.sendsEmptyBatches = false
            },
        "Send the whole set every T, to each node that you push values to": repairAllNeighbors,
        "Forward the new values in such a set like any others": { node, _ in
            node.forwardsRepairs = true
        },
        "Contact all your peers once every T, without waiting for replies": repairAllNeighbors,
        "Send all values over each link of the star every T, even if none is new":
            repairAllNeighbors,
        "Send nothing else between nodes, not even replies": { node, _ in
            node.pushes = false
            node.batchInterval = nil
        },
    ]

    private static let retryRule = "if T passes without an acknowledgement, as often as needed"

    private static func retry(_ node: inout CostlyNode, after time: TimeSpan?) {
        node.timeout = time
        node.retriesInBatches = false
    }

    private static func repairAllNeighbors(_ node: inout CostlyNode, every time: TimeSpan?) {
        node.repairInterval = time
        node.repairsOneNeighbor = false
    }

    /// Makes the edits in the `lines` of a recommendation, after its heading.
    mutating func follow(_ lines: some Sequence<String>) throws {
        // A new timer for batches does not end the immediate pushes, unless the advice says so.
        pushesImmediately = batchInterval == nil

        for sentence in lines.flatMap({ $0.trimmingPrefix(/\d\.\s/).split(separator: /\.\s?/) }) {
            let pattern = /(\d+) (m?s)\b/
            let time = sentence.firstMatch(of: pattern).flatMap { match in
                Int64(match.1).map { match.2 == "s" ? TimeSpan.seconds($0) : .milliseconds($0) }
            }
            let known = Self.edits[String(sentence.replacing(pattern, with: "T"))]
            let edit = try #require(known, "\(sentence)")
            edit(&self, time)
        }
    }
}
