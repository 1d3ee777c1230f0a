import Engine
import Maelstrom

/// Mistakes of nodes that tell each other their sums.
extension Investigation {
    /// An older sum that came after a newer one.
    func overtaking() -> Mistake? {
        for (node, model) in sumModels where model.merging == .replacing {
            var newest: [String: Message] = [:]
            var late: (message: Message, former: Message)?
            for message in conversation.arrivals(at: node) where isNode(message.source) {
                if let former = newest[message.source], former.sending > message.sending {
                    late = (message, former)
                } else {
                    newest[message.source] = message
                    // A newer one sets it right again.
                    if late?.message.source == message.source { late = nil }
                }
            }
            guard let (message, former) = late else { continue }
            return Mistake(
                .miscount, of: node, at: message.time,
                "took an old sum of \(message.source) for the newest, because it came after "
                    + "a newer one",
                evidence: [former.line, message.line],
                advice: "Number the sums, and ignore those that are older than what is there.")
        }
        return nil
    }

    /// Sums that are counted in a wrong way.
    func countingAgain() -> Mistake? {
        for (node, model) in sumModels {
            let others = conversation.arrivals(at: node).filter { isNode($0.source) }
            guard let last = others.last else { continue }
            let count = others.count { $0.source == last.source }
            switch model.merging {
            case .adding:
                return Mistake(
                    .miscount, of: node, at: last.time,
                    "adds the sum of \(last.source) again each time that it comes, \(count) "
                        + "times so far, so that its own is wrong",
                    evidence: [last.line],
                    advice: "Keep the latest sum of each node, and add these up only to answer.")
            case .maximum:
                return Mistake(
                    .miscount, of: node, at: last.time,
                    "keeps the largest sum that it has heard of each node, so that negative "
                        + "numbers are missing",
                    evidence: [last.line],
                    advice: "Count what is added and what is taken away apart: both only grow.")
            default: continue
            }
        }
        return nil
    }

    /// An addition that a node counts in another way than it should, with nobody else involved.
    func wrongAddition() -> Mistake? {
        guard workload.hasSum else { return nil }
        for node in names {
            let arrivals = conversation.arrivals(at: node)
            for (index, add) in arrivals.enumerated().dropFirst() where add.type == "add" {
                // Nothing else happened between two reads that were answered in time.
                guard index + 1 < arrivals.count, let delta = add.body["delta"]?.integer,
                    let before = sum(in: arrivals[index - 1], until: add),
                    let answer = conversation.answer(to: add), answer.isOk,
                    answer.sending < arrivals[index + 1].arrival ?? 0,
                    let after = sum(in: arrivals[index + 1], until: nil),
                    after &- before != delta
                else { continue }
                return Mistake(
                    .miscount, of: node, at: add.sentAt,
                    "counted \(delta) as \(after &- before): its sum was \(before) before, and "
                        + "\(after) after it",
                    evidence: [add.line],
                    advice: "Add each number once, before the answer.")
            }
        }
        return nil
    }

    /// A node that does not count what others tell it.
    func ignoring() -> Mistake? {
        guard names.count > 1,
            let (node, _) = sumModels.first(where: { $0.model.merging == .ignoring })
        else { return nil }
        return Mistake(
            .miscount, of: node, at: .zero,
            "answers with the sum of what its own clients have added, and leaves out the "
                + "other nodes",
            advice: "Add the latest sum of each other node.")
    }

    /// Returns the sum in the answer to a read; nil if it is none, or if the answer came after
    /// `next` had arrived.
    private func sum(in read: Message, until next: Message?) -> Int? {
        guard read.type == "read", let answer = conversation.answer(to: read),
            next.map({ answer.sending < $0.arrival ?? 0 }) ?? true
        else { return nil }
        return answer.body["value"]?.integer
    }

    /// The way in which each node adds up sums, if one explains all of its answers.
    ///
    /// The first that does is the one that is right if no message overtakes another.
    func allSumModels() -> [(node: String, model: SumModel)] {
        guard workload.hasSum, conversation.isWhole else { return [] }
        return names.compactMap { node in model(of: node).map { (node, $0) } }
    }

    /// Something that reaches a node, as far as it matters for its sum.
    private enum Step {
        case addition(Int)
        case news([SumModel.Entry])
        case read(Int)
    }

    private func model(of node: String) -> SumModel? {
        let all = Set(names)
        let steps = conversation.arrivals(at: node).compactMap { message -> Step? in
            let body = message.body
            if isNode(message.source) {
                return .news(SumModel.entries(in: body, from: message.source, all))
            }
            if message.type == "add" { return body["delta"]?.integer.map { .addition($0) } }
            guard message.type == "read" else { return nil }
            return conversation.answer(to: message)?.body["value"]?.integer.map { .read($0) }
        }
        let entries = steps.compactMap { if case .news(let entries) = $0 { entries } else { nil } }
        guard entries.contains(where: { !$0.isEmpty }) else {
            let alone = SumModel(merging: .ignoring, takesOwn: false, field: "")
            return explains(alone, steps, node) ? alone : nil
        }
        return SumModel.all(for: entries).first { explains($0, steps, node) }
    }

    /// Returns true if `model` gives nearly all answers of `node`, and the last one.
    private func explains(_ model: SumModel, _ steps: [Step], _ node: String) -> Bool {
        var sums: [String: Int] = [:]
        var (rightCount, count, isLastRight) = (0, 0, false)
        for step in steps {
            switch step {
            case .addition(let delta): sums[node, default: 0] &+= delta
            case .news(let entries):
                for entry in entries { model.merge(entry, into: &sums, at: node) }
            case .read(let answer):
                count += 1
                isLastRight = sums.values.reduce(0, &+) == answer
                if isLastRight { rightCount += 1 }
            }
        }
        // Something may come between a request and its answer.
        return isLastRight && count >= 3 && rightCount * 10 >= count * 9
    }
}

/// A way in which a node may add up the sums that others tell it. If it gives exactly the node's
/// own answers, that is how the node does it.
struct SumModel {
    /// The fate of a sum that comes when there is one already.
    enum Merging: CaseIterable {
        /// The new one takes its place.
        case replacing
        /// Both are added.
        case adding
        /// The larger one stays.
        case maximum
        /// The new one is ignored.
        case ignoring
    }

    /// A sum in a message.
    struct Entry {
        /// The name under which it stands, such as `sum`.
        let field: String
        /// The node whose sum it is.
        let owner: String
        let sum: Int
    }

    let merging: Merging
    /// True if a node takes its own sum from others, too.
    let takesOwn: Bool
    let field: String

    /// Returns all ways that are possible with the sums in these messages.
    static func all(for entries: [[Entry]]) -> [SumModel] {
        let fields = Set(entries.joined().map(\.field)).sorted().prefix(4)
        return fields.flatMap { field in
            Merging.allCases.flatMap { merging in
                [false, true].map { SumModel(merging: merging, takesOwn: $0, field: field) }
            }
        }
    }

    /// Adds an entry that has come to `node` to what it knows.
    func merge(_ entry: Entry, into sums: inout [String: Int], at node: String) {
        guard entry.field == field, takesOwn || entry.owner != node else { return }
        let former = sums[entry.owner] ?? 0
        switch merging {
        case .replacing: sums[entry.owner] = entry.sum
        case .adding: sums[entry.owner] = former &+ entry.sum
        case .maximum: sums[entry.owner] = max(former, entry.sum)
        case .ignoring: break
        }
    }

    /// Returns the sums in a message. Each belongs to the node whose name is nearest to it, or else
    /// to the sender.
    static func entries(in body: JSONObject, from source: String, _ names: Set<String>) -> [Entry] {
        var entries: [Entry] = []
        func walk(_ value: JSONValue, _ field: String, _ owner: String) {
            switch value {
            case .number(let number):
                if let sum = number.integer {
                    entries.append(Entry(field: field, owner: owner, sum: sum))
                }
            case .array(let elements):
                let owner = elements.lazy.compactMap { name(in: $0) }.first ?? owner
                for element in elements { walk(element, field, owner) }
            case .object(let object):
                let owner = object.members.lazy.compactMap { name(in: $0.value) }.first ?? owner
                for member in object.members where !["msg_id", "in_reply_to"].contains(member.key) {
                    if names.contains(member.key) {
                        walk(member.value, field, member.key)
                    } else {
                        walk(member.value, member.key, owner)
                    }
                }
            default: break
            }
        }
        func name(in value: JSONValue) -> String? {
            if case .string(let text) = value, names.contains(text) { text } else { nil }
        }
        walk(.object(body), "", source)
        return entries
    }
}
