import Checkers
import Engine
import Maelstrom

/// The values of a set workload in the messages between nodes and services.
///
/// Programs name their fields as they like, so the fields that carry values are inferred: such a
/// field never holds a number that its sender had not received before. Values in other encodings,
/// such as ranges or bitmaps, are not found, and `explainsAllReads` is false then.
struct ValueFlow {
    typealias Message = TrafficLog.Message

    /// A message that contains values.
    struct Carrier {
        let message: Message
        let values: ValueSet
    }

    /// The numbers at one place in the body of a message.
    private struct Numbers {
        let field: Int
        var values = ValueSet()
    }

    /// A place in the bodies of one type of message, such as `gossip.items[]`.
    private struct Field {
        let messageType: String
        let isInList: Bool
        /// True if the workload uses this name for values.
        let isNamed: Bool
        var isRefuted = false
        var seen = ValueSet()

        /// True for a single number under an unknown name, which may be an index or a counter.
        var isDoubtful: Bool { !isInList && !isNamed }
    }

    /// The requests with which clients added the values.
    private(set) var additions: [ValueID: Message] = [:]
    /// The messages with values, in the order in which they were sent.
    private(set) var carriers: [Carrier] = []
    /// True if a read shows a value that a client gave to another node.
    private(set) var hasSpread = false
    /// True if values have spread, and the carriers explain every value that a read shows. Only
    /// then does the absence of a carrier prove anything.
    private(set) var explainsAllReads = false
    /// The numbers that were sent to each node and might be values, whatever they mean.
    private(set) var possibleValuesByReceiver: [String: ValueSet] = [:]

    private let finder: NumberFinder
    private let valueKeys: Set<String>
    private var fields: [Field] = []
    private var fieldIndices: [String: Int] = [:]

    /// Reads a complete traffic log. `shown` has the values that each node's reads have shown.
    init(
        _ trafficLog: TrafficLog, nodeNames names: [String], valueKeys: Set<String>,
        shownValues shown: [String: ValueSet]
    ) {
        finder = NumberFinder(nodeNames: Set(names))
        self.valueKeys = valueKeys
        let messages = trafficLog.messages
        // A request that is forwarded in a client's name is a message between nodes, too.
        for message in messages where trafficLog.clients.contains(message.sender) {
            if let value = message.addedValue { additions[value] = message }
        }
        let contents = messages.map { message in
            trafficLog.clients.contains(message.sender)
                || trafficLog.clients.contains(message.destination) ? [] : numbers(in: message)
        }
        // A constant or a flag may look like a value that has spread early.
        for index in fields.indices where !fields[index].isNamed && fields[index].seen.count < 3 {
            fields[index].isRefuted = true
        }
        hasSpread = shown.contains { node, values in
            values.contains { additions[$0]?.destination != node }
        }
        // A sender that knows all values never refutes an index. So a doubtful field counts only if
        // its message has no better field, and the reads cannot be explained without it.
        let (candidates, order) = (fields, trafficLog.sendsAndArrivals)
        let explicitTypes = Set(
            fields.filter { !$0.isDoubtful && !$0.isRefuted }.map(\.messageType))
        for acceptsDoubtful in [false, true] where !explainsAllReads {
            fields = candidates
            for index in fields.indices where fields[index].isDoubtful {
                if acceptsDoubtful && !explicitTypes.contains(fields[index].messageType) {
                    continue
                }
                fields[index].isRefuted = true
            }
            var known: [String: ValueSet]?
            while known == nil { known = follow(contents, in: trafficLog, order: order) }
            explainsAllReads =
                hasSpread && shown.allSatisfy { $1.isSubset(of: known?[$0] ?? ValueSet()) }
        }
        for (message, content) in zip(messages, contents) {
            var values = ValueSet()
            for numbers in content {
                let field = fields[numbers.field]
                let isPossible =
                    !explicitTypes.contains(field.messageType)
                    && !candidates[numbers.field].isRefuted
                if !field.isRefuted { values.formUnion(numbers.values) }
                if field.isInList || isPossible {
                    possibleValuesByReceiver[message.destination, default: ValueSet()].formUnion(
                        numbers.values)
                }
            }
            if !values.isEmpty { carriers.append(Carrier(message: message, values: values)) }
        }
    }

    /// Returns the values that each program has received; nil if a field was refuted on the way,
    /// so that the knowledge which came through it does not count.
    private mutating func follow(
        _ contents: [[Numbers]], in trafficLog: TrafficLog,
        order: [(index: Int, isArrival: Bool)]
    ) -> [String: ValueSet]? {
        var known: [String: ValueSet] = [:]
        var isStable = true
        for (index, isArrival) in order {
            let message = trafficLog.messages[index]
            if isArrival, trafficLog.clients.contains(message.sender),
                let value = message.addedValue
            {
                _ = known[message.destination, default: ValueSet()].insert(value)
            }
            for numbers in contents[index] where !fields[numbers.field].isRefuted {
                if isArrival {
                    known[message.destination, default: ValueSet()].formUnion(numbers.values)
                } else if !numbers.values.isSubset(of: known[message.sender] ?? ValueSet()) {
                    (fields[numbers.field].isRefuted, isStable) = (true, false)
                }
            }
        }
        return isStable ? known : nil
    }

    // MARK: Fields

    /// The names of the fields that carry values, as far as the run shows.
    var valueFields: [String] { fieldIndices.filter { !fields[$1].isRefuted }.keys.sorted() }

    private mutating func numbers(in message: Message) -> [Numbers] {
        var found: [Numbers] = []
        for place in finder.places(in: message.body) { add(place, to: &found) }
        return found
    }

    private mutating func add(_ place: NumberFinder.Place, to all: inout [Numbers]) {
        let path = place.path
        let name = place.field
        let index = fieldIndices[name] ?? fields.count
        if index == fields.count {
            fieldIndices[name] = index
            let isNamed = path.dropFirst().contains(where: valueKeys.contains)
            fields.append(
                Field(messageType: path[0], isInList: path.contains("[]"), isNamed: isNamed))
        }
        let slot = all.lastIndex { $0.field == index } ?? all.count
        if slot == all.count { all.append(Numbers(field: index)) }
        for number in place.numbers {
            guard let value = number.flatMap(ValueID.init(ofClient:)), additions[value] != nil
            else {
                fields[index].isRefuted = true
                continue
            }
            _ = all[slot].values.insert(value)
            _ = fields[index].seen.insert(value)
        }
    }
}

extension JSONObject {
    /// The value that a client's request adds to the set; nil for other messages.
    var addedValue: ValueID? {
        guard type == "broadcast" || type == "add" else { return nil }
        return self[type == "add" ? "element" : "message"]?.integer
            .flatMap(ValueID.init(ofClient:))
    }
}

extension TrafficLog.Message {
    var addedValue: ValueID? { body.addedValue }

    /// The values in the reply to a client's read.
    var shownValues: ValueSet {
        if let longReadList { return longReadList.values }
        let list = (body["messages"] ?? body["value"])?.arrayOrEmpty ?? []
        return ValueSet(list.compactMap { $0.integer.flatMap(ValueID.init(ofClient:)) })
    }
}

extension ValueID {
    /// Creates the value with this number; nil if no client can have added it.
    init?(ofClient number: Int) {
        guard (0..<1 << 24).contains(number) else { return nil }
        self.init(number)
    }
}

extension ValueSet {
    func isSubset(of other: ValueSet) -> Bool { subtracting(other).isEmpty }

    func intersection(_ other: ValueSet) -> ValueSet { subtracting(subtracting(other)) }

    mutating func formUnion(_ other: ValueSet) {
        for value in other.subtracting(self) { _ = insert(value) }
    }
}
