import Engine
import Histories
import Maelstrom

/// Mistakes of nodes that keep registers.
extension Suspicion {
    /// A node that denies a key that it has.
    static let missingValue = Suspicion(kind: .missingKey) { scene in
        guard scene.workload.name == "lin-kv" else { return nil }
        for node in scene.names {
            for (request, answer) in scene.calls(to: node, "read", "cas") {
                guard let answer, answer.body["code"]?.integer == 20 else { continue }
                let key = request.body["key"] ?? .null
                guard let last = scene.certainChange(of: key, for: (request, answer)),
                    last.node == node
                else { continue }
                let isNothing = [0, "", false].contains(last.value)
                return Proof(
                    node: node, at: answer.sentAt,
                    finding: "says that key \(key) does not exist, although \(last.value) was "
                        + "written to it before",
                    evidence: [request.line, answer.line],
                    advice: isNothing
                        ? "Test if the key is there, and not its value: \(last.value) counts as "
                            + "nothing in some languages."
                        : "A key that was written stays there.")
            }
        }
        return nil
    }

    /// A node with one value in place of one for each key.
    static let oneValueForAll = Suspicion(kind: .miscount) { scene in
        guard scene.workload.name == "lin-kv", scene.conversation.isWhole else { return nil }
        for node in scene.names {
            var (latest, values) = (JSONValue?.none, [JSONValue: JSONValue]())
            var (rightCount, count) = (0, 0)
            var example: (request: Conversation.Message, answer: Conversation.Message)?
            for (request, answer) in scene.calls(to: node, "read", "write", "cas") {
                guard let answer else { continue }
                let body = request.body
                let key = body["key"] ?? .null
                if request.type != "read" {
                    guard answer.isOk else { continue }
                    latest = body[request.type == "cas" ? "to" : "value"]
                    values[key] = latest
                    continue
                }
                count += 1
                let value = answer.body["value"]
                if value == latest { rightCount += 1 }
                if value == latest && value != values[key] { example = (request, answer) }
            }
            guard let (request, answer) = example, count >= 5, rightCount * 10 >= count * 9 else {
                continue
            }
            let key = request.body["key"] ?? .null
            return Proof(
                node: node, at: answer.sentAt,
                finding: "mixes up keys: a read of key \(key) gave "
                    + "\(answer.body["value"] ?? .null), which was written to another key",
                evidence: [request.line, answer.line],
                advice: "Keep a value for each key.")
        }
        return nil
    }

    /// A `cas` that changes a value although it expected another one.
    static let ignoredComparison = Suspicion(kind: .ignoredComparison) { scene in
        for changes in scene.changesInOrder {
            for change in changes {
                guard let expected = change.expected,
                    let former = scene.certainChange(
                        of: change.key, for: (change.request, change.answer)),
                    former.node == change.node, former.value != expected
                else { continue }
                return Proof(
                    node: change.node, at: change.answer.sentAt,
                    finding:
                        "changed key \(change.key) with a cas that expected \(expected), although "
                        + "\(former.value) was there",
                    evidence: [former.request.line, change.request.line],
                    advice: "Compare first, and answer with error 22 if another value is there.")
            }
        }
        return nil
    }

    /// Two comparisons at the same time that both found the same value.
    static let sharedComparison = Suspicion(kind: .overwriting) { scene in
        for changes in scene.changesInOrder {
            for (index, second) in changes.enumerated() {
                guard let expected = second.expected, expected != second.value else { continue }
                let first = changes[..<index].last {
                    $0.expected == expected && $0.value != expected && $0.end > second.start
                        && $0.node == second.node
                }
                guard let first,
                    !changes.contains(where: {
                        $0.value == expected && $0.start < second.end && $0.end > first.start
                    })
                else { continue }
                return Proof(
                    node: second.node, at: second.answer.sentAt,
                    finding:
                        "handled two cas of key \(second.key) at the same time, and both replaced "
                        + "\(expected)",
                    evidence: [first.request.line, second.request.line],
                    advice: "Compare and write in one step, under one lock.")
            }
        }
        return nil
    }

    /// Nodes that change the same key without asking anybody.
    static let ownData = Suspicion(kind: .ownData) { scene in
        guard scene.isAboutOrder, scene.names.count > 1 else { return nil }
        let asked = scene.conversation.messages.filter {
            scene.isNode($0.sender) && !scene.conversation.clients.contains($0.destination)
        }
        for changes in scene.changesInOrder {
            let alone = changes.prefix(200).filter { change in
                !asked.contains {
                    $0.sender == change.node && $0.sending > change.start && $0.sending < change.end
                }
            }
            guard let first = alone.first,
                let second = alone.first(where: { $0.node != first.node })
            else { continue }
            return Proof(
                node: first.node, at: second.answer.sentAt,
                finding:
                    "and \(second.node) both change key \(first.key), each on its own, and tell "
                    + "each other only later",
                evidence: [first.request.line, second.request.line],
                advice: "Let one node own each key, or lin-kv: ask it before you answer.")
        }
        return nil
    }

    /// A transaction in several steps, with another one between them.
    static let mixedSteps = Suspicion(kind: .mixedSteps) { scene in
        guard scene.workload.name.hasPrefix("txn") else { return nil }
        for (index, change) in scene.accesses.enumerated() where change.isChange {
            // The nearest requests of another node for the same key, around the change.
            let before = scene.accesses[..<index].suffix(50).last {
                $0.request.sender != change.request.sender && $0.key == change.key
            }
            guard let before else { continue }
            let node = before.request.sender
            let call = scene.calls(to: node, "txn").first { request, answer in
                request.arrival ?? .max < before.request.sending
                    && answer?.sending ?? 0 > change.request.arrival ?? .max
            }
            let after = scene.accesses[(index + 1)...].prefix(50).first {
                $0.request.sender == node && $0.request.sending < call?.answer?.sending ?? 0
            }
            guard let call, let after else { continue }
            return Proof(
                node: node, at: after.request.sentAt,
                finding: "carries out a transaction in several steps, and \(change.request.sender) "
                    + "changed key \(change.key) between them",
                evidence: [
                    call.request.line, "\(node): \(before.words)",
                    "\(change.request.sender): \(change.words)",
                ],
                advice:
                    "Do all steps at once: keep the data under one key and change it with cas, or "
                    + "let one node carry out all transactions.")
        }
        return nil
    }

    /// A comparison and a write with another request between them.
    static let lateWrite = Suspicion(kind: .overwriting) { scene in
        guard scene.workload.name == "lin-kv" else { return nil }
        for node in scene.names {
            for (request, answer) in scene.calls(to: node, "read") {
                guard let answer, let value = answer.body["value"] else { continue }
                let key = request.body["key"] ?? .null
                let past = (scene.registerChanges[key] ?? []).filter { $0.start < answer.sending }
                guard let last = past.last, last.end < request.arrival ?? 0,
                    last.expected != nil, last.value == value, last.node == node
                else { continue }
                let lost = past.first {
                    $0.start > last.start && $0.end < last.end && $0.node == node
                        && $0.value != last.expected && $0.value != value
                }
                guard let lost else { continue }
                return Proof(
                    node: node, at: answer.sentAt,
                    finding: "compared key \(key) for a cas, and wrote \(value) only after another "
                        + "request had changed it to \(lost.value): that change is lost",
                    evidence: [last.request.line, lost.request.line],
                    advice: "Compare and write in one step, under one lock.")
            }
        }
        return nil
    }

    /// A read from a copy that is out of date.
    static let oldCopy = Suspicion(kind: .oldCopy) { scene in
        guard scene.isAboutOrder, scene.workload.hasRegisters else {
            return nil
        }
        guard scene.names.count > 1 || !scene.accesses.isEmpty else { return nil }
        let old = scene.registerReads.lazy.compactMap { read in
            scene.newer(than: read).map { (read, $0) }
        }
        for (read, newer) in old.prefix(100) {
            // Who asks somebody else may get an old answer, too.
            let hasAsked = scene.conversation.messages.contains {
                $0.sender == read.node && $0.sending > read.start && $0.sending < read.end
                    && !scene.conversation.clients.contains($0.destination)
            }
            if hasAsked { continue }
            let age = read.request.sentAt - newer.answer.sentAt
            return Proof(
                node: read.node, at: read.answer.sentAt,
                finding:
                    "answered a read of key \(read.key) from a copy of its own, without asking "
                    + "anybody. It was old: \(newer.value) had been there for \(age.text)",
                evidence: [newer.request.line, read.answer.line],
                advice: "Ask the place that has the newest value for each read, too.")
        }
        return nil
    }
}

/// A read or a change of a key, as its client saw it.
struct RegisterStep {
    let request: Conversation.Message
    let answer: Conversation.Message
    let key: JSONValue
    /// The value that was read, written or appended.
    let value: JSONValue
    /// The value that a `cas` expected; nil for all others.
    var expected: JSONValue?

    var node: String { request.destination }
    var start: Int { request.arrival ?? request.sending }
    var end: Int { answer.sending }
}

extension Scene {
    /// Returns the change that has left the value of a key during a call, if that is certain: no
    /// other change was under way since that one began.
    func certainChange(
        of key: JSONValue,
        for call: (request: Conversation.Message, answer: Conversation.Message)
    ) -> RegisterStep? {
        let changes = (registerChanges[key] ?? []).filter {
            $0.start < call.answer.sending && $0.request.sending != call.request.sending
        }
        guard let last = changes.last, last.end < call.request.arrival ?? 0,
            openChanges[key] ?? .max > call.answer.sending,
            !changes.dropLast().contains(where: { $0.end > last.start })
        else { return nil }
        return last
    }

    /// The successful changes of each key, the keys in the order of their first ones.
    fileprivate var changesInOrder: [[RegisterStep]] {
        registerChanges.values.sorted { $0[0].end < $1[0].end }
    }

    /// True if the fault is that clients saw changes in different orders, or too late.
    fileprivate var isAboutOrder: Bool {
        findings.anomalies.contains {
            $0.isForbidden
                && (["nonlinearizable", "incompatible-order"].contains($0.type)
                    || $0.type.hasSuffix("-realtime"))
        }
    }

    /// Works out the successful reads and changes of keys, each in the order of the answers.
    func allRegisterSteps() -> (
        reads: [RegisterStep], changes: [RegisterStep], open: [JSONValue: Int]
    ) {
        var (reads, changes, open) = ([RegisterStep](), [RegisterStep](), [JSONValue: Int]())
        let calls = names.flatMap { self.calls(to: $0, "read", "write", "cas", "txn") }
        guard workload.hasRegisters else { return ([], [], [:]) }
        for (request, answer) in calls {
            guard let answer, answer.isOk else {
                // A refused change has not taken place, but one without an answer may.
                if answer == nil, request.type != "read", let key = request.body["key"] {
                    open[key] = min(open[key] ?? .max, request.arrival ?? .max)
                }
                continue
            }
            let (body, result) = (request.body, answer.body)
            func step(_ key: JSONValue, _ value: JSONValue) -> RegisterStep {
                RegisterStep(request: request, answer: answer, key: key, value: value)
            }
            switch request.type {
            case "read": reads.append(step(body["key"] ?? .null, result["value"] ?? .null))
            case "write": changes.append(step(body["key"] ?? .null, body["value"] ?? .null))
            case "cas":
                var change = step(body["key"] ?? .null, body["to"] ?? .null)
                change.expected = body["from"] ?? .null
                changes.append(change)
            default:
                guard case .array(let steps)? = result["txn"] else { continue }
                for case .array(let parts) in steps where parts.count == 3 {
                    let step = step(parts[1], parts[2])
                    if parts[0] == "r" { reads.append(step) } else { changes.append(step) }
                }
            }
        }
        return (reads.sorted { $0.end < $1.end }, changes.sorted { $0.end < $1.end }, open)
    }

    /// Returns a change that proves a read to be old: it was there before the read began, and had
    /// replaced or extended the value that the read gave.
    fileprivate func newer(than read: RegisterStep) -> RegisterStep? {
        let past = (registerChanges[read.key] ?? []).filter { $0.start < read.end }
        if workload.name == "txn-list-append" {
            let list = if case .array(let list) = read.value { list } else { [JSONValue]() }
            return past.first { $0.end < read.start && !list.contains($0.value) }
        }
        let writers = past.filter { $0.value == read.value }
        guard let last = writers.map(\.end).max() else { return nil }
        return past.first { $0.start > last && $0.end < read.start }
    }
}
