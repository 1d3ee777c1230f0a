import Checkers
import Engine
import Maelstrom
import Workloads

/// Ordering mistakes of nodes that keep registers.
extension Diagnosis {
    /// Two overlapping `cas` operations that replaced the same value, at a node that does not
    /// replicate and is correct whenever requests do not overlap.
    func findNonAtomicCAS() -> Mistake? {
        guard nodeNames.count == 1, nonClientMessages.isEmpty,
            wronglyAcceptedCASes.isEmpty,
            keyOperations.reads.allSatisfy({ read in
                unambiguousLastChange(of: read.key, for: read.call).map { $0.value == read.value }
                    ?? true
            })
        else { return nil }
        for changes in keyOperations.changeHistories {
            for (index, second) in changes.enumerated() {
                guard let expected = second.expected, expected != second.value else { continue }
                let first = changes[..<index].suffix(50).last {
                    $0.expected == expected && $0.value != expected && $0.end > second.start
                }
                guard let first,
                    keyOperations.indeterminateChanges[second.key]?.contains(where: {
                        $0.start < second.end
                    }) != true,
                    !changes.contains(where: {
                        $0.value == expected && $0.start < second.end
                            && $0.end > min(first.start, second.start)
                    })
                else { continue }
                return second.call.mistake(
                    .overwriting,
                    "handled two cas of key \(second.key) at the same time, and both replaced "
                        + "\(expected)", shownBy: [first.call.request, second.call.request],
                    advice: "Compare and write in one step, such as under one lock.")
            }
        }
        return nil
    }

    /// Nodes that all acknowledge changes without coordination, so their replicas diverge.
    func findDivergentReplicas() -> Mistake? {
        guard isOrderingAnomaly, nodeNames.count > 1,
            !keyOperations.changes.values.joined().contains(where: {
                hasCoordinated(during: $0.call)
            })
        else { return nil }
        for changes in keyOperations.changeHistories {
            // One change of leader is not enough.
            let turns = zip(changes, changes.dropFirst()).filter { $0.node != $1.node }
            guard turns.count >= 3, let (first, second) = turns.first else { continue }
            return second.call.mistake(
                .divergentReplicas, of: first.node,
                "and \(second.node) both change key \(first.key), each on its own: no write waits "
                    + "for another node or a service",
                shownBy: [first.call.request, second.call.request],
                advice: "This consistency model needs one order of a key's writes. Ask the key's "
                    + "owner, a majority or lin-kv before you answer.")
        }
        return nil
    }

    /// Nodes that coordinate changes of a key, but serve reads from a stale local copy.
    func findStaleLocalRead() -> Mistake? {
        guard isOrderingAnomaly else { return nil }
        let old = keyOperations.reads.prefix(2_000).compactMap { read in
            newer(than: read).map { (read: read, newer: $0) }
        }
        let writers = Set(
            keyOperations.changes.values.joined().filter { !hasCoordinated(during: $0.call) }.map(
                \.node))
        guard !nonClientMessages.isEmpty,
            // The messages during a read may belong to another request.
            !old.contains(where: {
                hasCoordinated(during: $0.read.call) && isOnlyOpenRequest($0.read.call.request)
            }),
            !old.contains(where: { writers.contains($0.read.node) }),
            // The newer value has not been lost.
            let (read, newer) = old.first(where: { read, newer in
                !hasCoordinated(during: read.call)
                    && keyOperations.reads.contains {
                        $0.key == newer.key && $0.end > newer.start
                            && ($0.value == newer.value
                                || $0.value.arrayOrEmpty.contains(newer.value))
                    }
            })
        else { return nil }
        let age = read.call.request.sentAt - newer.call.answer.sentAt
        return read.call.mistake(
            .staleCopy,
            "answered a read of key \(read.key) from a copy of its own, without waiting for "
                + "anybody. It was stale: \(newer.value) had been written \(age.millisecondsText) before",
            shownBy: [newer.call.request, read.call.answer],
            advice: "Send reads the same way as writes: to the key's owner, a majority or lin-kv.")
    }

    /// True if keys have lists, to which clients append.
    var isListAppendWorkload: Bool { workload.transactionStepNames.contains("append") }

    /// True if the anomaly is that clients saw changes in different orders, or too late.
    private var isOrderingAnomaly: Bool {
        findings.anomalies.filter(\.isForbidden).map(\.type).contains {
            ["nonlinearizable", "incompatible-order"].contains($0) || $0.hasSuffix("-realtime")
        }
    }

    /// Returns a change that proves a read stale: it completed before the read began, and replaced
    /// or extended the value that was read.
    private func newer(than read: KeyOperation) -> KeyOperation? {
        let past = keyOperations.changes(of: read.key, before: read.end).filter {
            $0.start < read.end
        }
        if isListAppendWorkload {
            return past.first { $0.end < read.start && !read.value.arrayOrEmpty.contains($0.value) }
        }
        let writers = past.filter { $0.value == read.value }
        // A change with an unknown outcome may have written the value at any later time.
        let isUncertain = keyOperations.indeterminateChanges[read.key]?.contains {
            $0.start < read.end && $0.value == read.value
        }
        if isUncertain == true { return nil }
        guard let last = writers.map(\.end).max() else { return nil }
        return past.first { $0.start > last && $0.end < read.start }
    }

    /// Computes the reads and changes of keys.
    func allKeyOperations() -> KeyOperations {
        var steps = KeyOperations()
        guard workload.kind == .register else { return steps }
        // A refused change has not taken effect, but any other change may have.
        let refusals: Set<JSONValue> = [10, 11, 12, 14, 20, 21, 22, 30]
        for (request, answer) in nodeNames.flatMap({ calls(to: $0, ["write", "cas"]) })
        where answer?.isOk != true && !refusals.contains(answer?.body["code"] ?? .null) {
            let body = request.body
            steps.indeterminateChanges[body["key"] ?? .null, default: []].append(
                (request.sendOrder, body["value"] ?? body["to"] ?? .null))
        }
        let successes = completedCalls("read", "write", "cas", "txn").filter(\.answer.isOk)
        for call in successes.sorted(by: { $0.end < $1.end }) {
            let (body, result) = (call.request.body, call.answer.body)
            steps.maxCallSpan = max(steps.maxCallSpan, call.end - call.start)
            func add(_ key: JSONValue, _ value: JSONValue?, isRead: Bool) {
                var step = KeyOperation(call: call, key: key, value: value ?? .null)
                if call.request.type == "cas" { step.expected = body["from"] ?? .null }
                if isRead {
                    steps.reads.append(step)
                } else {
                    steps.changes[key, default: []].append(step)
                }
            }
            switch call.request.type {
            case "read": add(call.key, result["value"], isRead: true)
            case "write": add(call.key, body["value"], isRead: false)
            case "cas": add(call.key, body["to"], isRead: false)
            default:
                for parts in (result["txn"]?.arrayOrEmpty ?? []).map(\.arrayOrEmpty)
                where parts.count == 3 {
                    add(parts[1], parts[2], isRead: parts[0] == "r")
                }
            }
        }
        return steps
    }
}

/// A read or a change of a key, as its client saw it.
struct KeyOperation {
    let call: CompletedCall
    let key: JSONValue
    /// The value that was read, written or appended.
    let value: JSONValue
    /// The value that a `cas` expected; nil for all others.
    var expected: JSONValue?

    var node: String { call.node }
    var start: Int { call.start }
    var end: Int { call.end }
}

/// The successful reads and changes of keys, in the order of their replies.
struct KeyOperations {
    var reads: [KeyOperation] = []
    var changes: [JSONValue: [KeyOperation]] = [:]
    /// The `write` and `cas` requests of each key whose outcome is unknown.
    var indeterminateChanges: [JSONValue: [(start: Int, value: JSONValue)]] = [:]
    /// The largest distance between the positions of a request and its reply.
    var maxCallSpan = 0

    /// Returns the changes of a key that began before a position, and maybe more. O(log count).
    func changes(of key: JSONValue, before position: Int) -> ArraySlice<KeyOperation> {
        (changes[key] ?? []).between(-1, and: position + maxCallSpan, by: \.end)
    }

    /// The changes of each key, with the keys ordered by their first change.
    var changeHistories: [[KeyOperation]] {
        changes.values.sorted { ($0[0].end, "\($0[0].key)") < ($1[0].end, "\($1[0].key)") }
    }
}
