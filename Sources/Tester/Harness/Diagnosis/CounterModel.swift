import Checkers
import Engine
import Maelstrom

/// A way in which a node may combine its clients' adds with the numbers that other nodes send it.
struct CounterModel {
    /// The rule for merging a received number with the number already known for its node.
    enum MergeRule {
        case replacing
        case adding
        case maximum
    }

    /// A number in a message between nodes.
    struct Entry {
        /// The name of its field, such as `sum`.
        let field: String
        /// The node whose name is nearest to the number, or else the sender.
        let owner: String
        let number: Int
    }

    /// A message from another node, with its numbers.
    struct Update {
        let message: TrafficLog.Message
        let entries: [Entry]
    }

    let mergeRule: MergeRule
    let field: String
    /// True if a node also merges what others say about its own sum.
    let mergesOwnEntry: Bool
    /// True if the first number from a node is merged with 0, and false if it is taken unchanged.
    let startsAtZero: Bool

    /// Returns the numbers of a message that the model counts at its receiver.
    func entries(of update: Update) -> [Entry] {
        update.entries.filter {
            $0.field == field && (mergesOwnEntry || $0.owner != update.message.destination)
        }
    }

    /// Returns the result of merging a number.
    private func merge(_ number: Int, into known: Int) -> Int {
        switch mergeRule {
        case .replacing: number
        case .adding: known &+ number
        case .maximum: max(known, number)
        }
    }

    /// Returns true if the model reproduces every read of a node. A handler may take 50 ms, so a
    /// read may show any state from 50 ms earlier until its reply.
    func explainsReads(of node: String, in sum: CounterFailure, _ updates: [Update]) -> Bool {
        let own = (sum.adds[node] ?? []).map {
            (message: $0.request, owner: node, number: $0.delta)
        }
        let heard = updates.filter { $0.message.arrivalOrder != nil }.flatMap { update in
            entries(of: update).map {
                (message: update.message, owner: $0.owner, number: $0.number)
            }
        }
        var (known, total) = ([String: Int](), 0)
        var states: [(position: Int, at: Instant, total: Int)] = [(-1, .zero, 0)]
        for step in (own + heard).sorted(by: {
            $0.message.arrivalOrder ?? 0 < $1.message.arrivalOrder ?? 0
        }) {
            let old = known[step.owner] ?? 0
            let new =
                step.message.type == "add" && step.owner == node
                ? old &+ step.number
                : startsAtZero || known[step.owner] != nil
                    ? merge(step.number, into: old) : step.number
            (known[step.owner], total) = (new, total &+ new &- old)
            states.append((step.message.arrivalOrder ?? 0, step.message.time, total))
        }
        return sum.reads.filter { $0.node == node }.allSatisfy { read in
            for state in states.between(-2, and: read.call.end, by: \.position).reversed() {
                if state.total == read.value { return true }
                if state.at + .milliseconds(50) < read.call.request.time { break }
            }
            return false
        }
    }

    /// Returns the whole numbers in a message between nodes with these names.
    static func parseUpdate(_ message: TrafficLog.Message, _ names: Set<String>) -> Update {
        var entries: [Entry] = []
        func walk(_ value: JSONValue, _ field: String, _ owner: String) {
            switch value {
            case .number(let number):
                if let number = number.integer {
                    entries.append(Entry(field: field, owner: owner, number: number))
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
            value.string.flatMap { names.contains($0) ? $0 : nil }
        }
        walk(.object(message.body), "", message.source)
        return Update(message: message, entries: entries)
    }
}
