import Checkers
import Engine
import Maelstrom

/// A guess at how a node combines its clients' adds with the numbers that other nodes send it.
///
/// The modelled node keeps one number for each node, that number's *owner*, and answers a read with
/// their total. For example, if n1 sends it `{"sum":3}` and then `{"sum":5}`, its number for n1 is
/// 5 under the rule `replacing`, and 8 under `adding`. `explainsReads` tests the guess against the
/// reads of the real node.
struct CounterModel {
    enum MergeRule {
        case replacing
        case adding
        case maximum
    }

    /// A number in a message between nodes.
    struct Entry {
        /// The name of its field, such as `sum`.
        let field: String
        /// The node that the message names beside the number, as in `{"n2":7}`, or else the sender.
        let owner: String
        let number: Int
    }

    /// A message from another node, such as `{"type":"share","by":4}`, with the numbers in it.
    struct Update {
        let message: TrafficLog.Message
        let entries: [Entry]
    }

    let mergeRule: MergeRule
    /// The field whose numbers are counted.
    let field: String
    /// True if a node also merges what others say about its own sum.
    let mergesOwnEntry: Bool
    /// True if an owner's first number is merged with 0, and false if it is taken unchanged.
    let startsAtZero: Bool

    /// Returns the numbers of a message that the model counts at its receiver.
    func entries(of update: Update) -> [Entry] {
        update.entries.filter {
            $0.field == field && (mergesOwnEntry || $0.owner != update.message.destination)
        }
    }

    // MARK: Replaying a node

    /// A number that reaches the modelled node, from a client or from another node.
    private struct Input {
        let message: TrafficLog.Message
        let owner: String
        let number: Int

        var position: Int { message.arrivalOrder ?? 0 }
    }

    /// The total of the modelled node, from a position in the traffic log until the next input.
    private struct State {
        /// The position and the time at which the input arrived that led to this state.
        let position: Int
        let time: Instant
        let total: Int

        static var initial: State {
            State(position: TrafficLog.positionBeforeStart, time: .zero, total: 0)
        }
    }

    /// The longest time that a node is assumed to take to handle a message.
    private static var maxHandlingTime: TimeSpan { .milliseconds(50) }

    /// Returns true if the model reproduces every read of a node to which `updates` were sent.
    func explainsReads(of node: String, in counter: CounterFailure, _ updates: [Update]) -> Bool {
        let inputs = inputs(from: counter.addsByNode[node] ?? [], and: updates)
        let states = replay(inputs, at: node)
        let reads = counter.reads.filter { $0.node == node }
        return reads.allSatisfy { Self.isExplained($0, by: states) }
    }

    /// Returns a node's adds, and the counted numbers that reached it, in the order of arrival.
    private func inputs(from adds: [CounterFailure.Add], and updates: [Update]) -> [Input] {
        var inputs = adds.map { Input(message: $0.request, owner: $0.node, number: $0.delta) }
        for update in updates where update.message.arrivalOrder != nil {
            for entry in entries(of: update) {
                inputs.append(
                    Input(message: update.message, owner: entry.owner, number: entry.number))
            }
        }
        return inputs.sorted { $0.position < $1.position }
    }

    private func replay(_ inputs: [Input], at node: String) -> [State] {
        var numbersByOwner: [String: Int] = [:]
        var total = 0
        var states = [State.initial]
        for input in inputs {
            let known = numbersByOwner[input.owner]
            let old = known ?? 0
            let isOwnAdd = input.message.type == "add" && input.owner == node
            let new = isOwnAdd ? old &+ input.number : merge(input.number, into: known)

            numbersByOwner[input.owner] = new
            total = total &+ new &- old
            states.append(State(position: input.position, time: input.message.time, total: total))
        }
        return states
    }

    /// `known` is nil for an owner's first number.
    private func merge(_ number: Int, into known: Int?) -> Int {
        if known == nil && !startsAtZero { return number }

        let old = known ?? 0
        switch mergeRule {
        case .replacing: return number
        case .adding: return old &+ number
        case .maximum: return max(old, number)
        }
    }

    /// Returns true if a read shows one of the `states`. Handlers take time, so it may show any
    /// state from `maxHandlingTime` before its request until its reply.
    private static func isExplained(_ read: CounterFailure.Read, by states: [State]) -> Bool {
        let replyPosition = read.call.end
        let beforeReply = states.between(.min, and: replyPosition, by: \.position)
        for state in beforeReply.reversed() {
            if state.total == read.value { return true }

            // The node has had time to reach this state, so older ones do not count.
            let wasReachedBeforeRead = state.time + maxHandlingTime < read.call.request.time
            if wasReachedBeforeRead { break }
        }
        return false
    }

    // MARK: Finding the numbers in a message

    /// Returns a message between nodes with the integers in its body.
    ///
    /// In each of these bodies from n1, the number 7 has the field `sum`:
    ///
    ///     {"sum":7}                owner n1, the sender
    ///     {"sum":{"n2":7}}         owner n2, its key
    ///     {"node":"n2","sum":7}    owner n2, named in the same object
    ///     {"sum":[["n2",7]]}       owner n2, named in the same list
    static func parseUpdate(_ message: TrafficLog.Message, _ nodeNames: Set<String>) -> Update {
        var collector = EntryCollector(nodeNames: nodeNames)
        collector.collect(from: .object(message.body), field: "", owner: message.source)
        return Update(message: message, entries: collector.entries)
    }
}

/// A walk through the body of a message that gives each integer a field and an owner.
private struct EntryCollector {
    let nodeNames: Set<String>
    var entries: [CounterModel.Entry] = []

    /// Collects the integers in `value`. They get `field` and `owner`, unless a key or a node's
    /// name inside `value` is nearer to them.
    mutating func collect(from value: JSONValue, field: String, owner: String) {
        switch value {
        case .number(let number):
            guard let integer = number.integer else { return }
            entries.append(CounterModel.Entry(field: field, owner: owner, number: integer))

        case .array(let elements):
            let nearestOwner = firstNodeName(in: elements) ?? owner
            for element in elements { collect(from: element, field: field, owner: nearestOwner) }

        case .object(let object):
            let nearestOwner = firstNodeName(in: object.members.lazy.map(\.value)) ?? owner
            for member in object.members where !JSONObject.isMessageID(member.key) {
                if nodeNames.contains(member.key) {
                    collect(from: member.value, field: field, owner: member.key)
                } else {
                    collect(from: member.value, field: member.key, owner: nearestOwner)
                }
            }

        default: break
        }
    }

    private func firstNodeName(in values: some Sequence<JSONValue>) -> String? {
        for value in values {
            if let name = value.string, nodeNames.contains(name) { return name }
        }
        return nil
    }
}
