import Checkers
import Engine
import Maelstrom

/// Tells which messages between nodes and services carried a value, so that a diagnosis can explain
/// why a node lacks it.
///
/// A *field* is a place in the bodies of one type of message: `{"type":"gossip","items":[3,4]}` has
/// the field `gossip.items.[]`. Programs name their fields as they like, so the fields that carry
/// values are inferred:
///
/// 1. Each field is rated. Only a field whose numbers have all been added by clients can be
///    `strong` or a `fallback`; see `Rating`.
/// 2. A replay of the run *refutes* each strong field that ever holds a number which its sender had
///    not received before. If the remaining fields cannot explain how the nodes got the values in
///    their reads, the replay is repeated with the fallbacks too.
/// 3. The fields that pass the replay carry values. A message with such values is a *carrier*.
///
/// Values in other encodings, such as ranges or bitmaps, may be missed. If a read depends on them,
/// `explainsAllReads` is false.
struct ValueFlow {
    typealias Message = TrafficLog.Message

    struct Carrier {
        let message: Message
        let values: ValueSet
    }

    /// The numbers in one field of one message, as far as clients have added them as values.
    private struct FieldContent {
        let fieldIndex: Int
        var values = ValueSet()
    }

    /// The likelihood that a field carries values, judged by its form and its numbers.
    private enum Rating {
        /// A list, or a field under a key that the workload uses for values:
        /// `{"type":"gossip","items":[3,4]}` or `{"type":"push","value":3}`.
        case strong
        /// A single number, which may be a value or a counter, in a type of message without a
        /// strong field: `{"type":"relay","v":3}`.
        case fallback
        /// Any other field, such as `seq` in `{"type":"gossip","items":[3,4],"seq":7}`.
        case ruledOut
    }

    private struct Field {
        let messageType: String
        let isInList: Bool
        /// True if the field is under a key that the workload uses for values, such as `messages`.
        let hasValueKey: Bool
        /// The values in this field, over all messages.
        var seenValues = ValueSet()
        /// False if the field has ever held a number that no client has added.
        var hasOnlyAddedNumbers = true
        var rating = Rating.ruledOut
        /// True if the field was chosen for the replay, and is not refuted.
        var carriesValues = false
    }

    private struct ReplayResult {
        /// The values that each node or service has received.
        let received: [String: ValueSet]
        let hasRefutedField: Bool
    }

    private struct Recording {
        let log: TrafficLog
        let steps: [TrafficLog.Step]
        /// Element i has the fields of message i; none if a client sent or received it.
        let contents: [[FieldContent]]
    }

    /// A field with fewer different values may be a constant or a flag, unless it `hasValueKey`.
    private static let minDistinctValues = 3

    /// The requests with which clients added the values.
    private(set) var additions: [ValueID: Message] = [:]
    /// The messages with values, in the order in which they were sent.
    private(set) var carriers: [Carrier] = []
    /// True if a read shows a value that no client gave to the node that was read.
    private(set) var hasSpread = false
    /// True if values have spread, and the carriers explain every value that a read shows. Only
    /// then does the absence of a carrier prove anything.
    private(set) var explainsAllReads = false
    /// The values whose numbers were sent to each node in any list or fallback, even a refuted one.
    /// A diagnosis must not claim that these values were never sent to the node.
    private(set) var possibleValuesByReceiver: [String: ValueSet] = [:]

    private let finder: NumberFinder
    private let valueKeys: Set<String>
    private var fields: [Field] = []
    /// The indices into `fields` by name, such as `gossip.items.[]`.
    private var fieldIndices: [String: Int] = [:]

    var valueFields: [String] {
        fieldIndices.filter { fields[$0.value].carriesValues }.keys.sorted()
    }

    /// Reads a complete traffic log. `shownValues` has the values that each node's reads have
    /// shown, and `valueKeys` the names that the workload uses for values.
    init(
        _ trafficLog: TrafficLog, nodeNames: [String], valueKeys: Set<String>,
        shownValues: [String: ValueSet]
    ) {
        finder = NumberFinder(nodeNames: Set(nodeNames))
        self.valueKeys = valueKeys

        // A request that a node forwards in a client's name does not count as an addition.
        for message in trafficLog.messages where trafficLog.clients.contains(message.sender) {
            if let value = message.addedValue { additions[value] = message }
        }
        hasSpread = shownValues.contains { node, values in
            values.contains { value in additions[value]?.destination != node }
        }

        let contents = readContents(of: trafficLog)
        rateFields()

        // The replay cannot refute a counter such as `"seq":7` if its sender has the value 7
        // anyway. So the fallbacks count only if the reads cannot be explained without them.
        let recording = Recording(
            log: trafficLog, steps: trafficLog.sendsAndArrivals, contents: contents)
        inferFields(from: recording, toExplain: shownValues, usesFallbacks: false)
        if !explainsAllReads {
            inferFields(from: recording, toExplain: shownValues, usesFallbacks: true)
        }

        collectCarriers(in: recording)
    }

    // MARK: 1. Rating the fields

    /// Returns the contents of each message's fields, and fills `fields` on the way.
    private mutating func readContents(of log: TrafficLog) -> [[FieldContent]] {
        log.messages.map { message in
            let involvesClient =
                log.clients.contains(message.sender) || log.clients.contains(message.destination)
            if involvesClient { return [] }

            var contents: [FieldContent] = []
            for place in finder.places(in: message.body) { add(place, to: &contents) }
            return contents
        }
    }

    /// Adds the numbers at a `place`, one occurrence of a field, to the `contents` of its message.
    private mutating func add(_ place: NumberFinder.Place, to contents: inout [FieldContent]) {
        let fieldIndex = findOrAddField(at: place)

        // A field may occur several times in one message, as `v` does in `[{"v":3},{"v":4}]`.
        let contentIndex = contents.lastIndex { $0.fieldIndex == fieldIndex } ?? contents.count
        if contentIndex == contents.count { contents.append(FieldContent(fieldIndex: fieldIndex)) }

        for number in place.numbers {
            if let number, let value = ValueID(ofClient: number), additions[value] != nil {
                _ = contents[contentIndex].values.insert(value)
                _ = fields[fieldIndex].seenValues.insert(value)
            } else {
                fields[fieldIndex].hasOnlyAddedNumbers = false
            }
        }
    }

    private mutating func findOrAddField(at place: NumberFinder.Place) -> Int {
        let name = place.field
        if let index = fieldIndices[name] { return index }

        let keys = place.path.dropFirst()
        let field = Field(
            messageType: place.path[0], isInList: place.path.contains("[]"),
            hasValueKey: keys.contains(where: valueKeys.contains))
        let index = fields.count
        fields.append(field)
        fieldIndices[name] = index
        return index
    }

    private mutating func rateFields() {
        for index in fields.indices { fields[index].rating = Self.ownRating(of: fields[index]) }

        // Beside a strong field, a single number is taken for a counter.
        let typesWithStrongField = Set(fields.filter { $0.rating == .strong }.map(\.messageType))
        for index in fields.indices where fields[index].rating == .fallback {
            let isBesideStrongField = typesWithStrongField.contains(fields[index].messageType)
            if isBesideStrongField { fields[index].rating = .ruledOut }
        }
    }

    /// Returns the rating of `field` without regard to the other fields of its type of message.
    private static func ownRating(of field: Field) -> Rating {
        guard field.hasOnlyAddedNumbers else { return .ruledOut }
        if field.hasValueKey { return .strong }

        // A constant or a flag may look like a value that has spread early.
        guard field.seenValues.count >= minDistinctValues else { return .ruledOut }
        return field.isInList ? .strong : .fallback
    }

    // MARK: 2. Replay

    /// Recomputes which fields carry values, and sets `explainsAllReads`.
    private mutating func inferFields(
        from recording: Recording, toExplain shownValues: [String: ValueSet], usesFallbacks: Bool
    ) {
        for index in fields.indices {
            let rating = fields[index].rating
            fields[index].carriesValues =
                rating == .strong || (usesFallbacks && rating == .fallback)
        }

        // Values that came through a refuted field do not count, so replay until none is refuted.
        var result = replay(recording)
        while result.hasRefutedField { result = replay(recording) }

        // If no value has spread, there is nothing to explain, and `explainsAllReads` stays false.
        guard hasSpread else { return }
        explainsAllReads = shownValues.allSatisfy { node, values in
            values.isSubset(of: result.received[node] ?? ValueSet())
        }
    }

    /// Follows the values through the run, and refutes each field in which a node or service sends
    /// a value that it has not received.
    private mutating func replay(_ recording: Recording) -> ReplayResult {
        var received: [String: ValueSet] = [:]
        var hasRefutedField = false

        for step in recording.steps {
            let message = recording.log.messages[step.messageIndex]
            let isArrivalFromClient =
                step.isArrival && recording.log.clients.contains(message.sender)
            if isArrivalFromClient, let value = message.addedValue {
                _ = received[message.destination, default: ValueSet()].insert(value)
            }

            for content in recording.contents[step.messageIndex] {
                guard fields[content.fieldIndex].carriesValues else { continue }
                if step.isArrival {
                    received[message.destination, default: ValueSet()].formUnion(content.values)
                } else if !content.values.isSubset(of: received[message.sender] ?? ValueSet()) {
                    // The sender cannot know this value, so the number means something else.
                    fields[content.fieldIndex].carriesValues = false
                    hasRefutedField = true
                }
            }
        }
        return ReplayResult(received: received, hasRefutedField: hasRefutedField)
    }

    // MARK: 3. Carriers

    /// Fills `carriers` and `possibleValuesByReceiver`.
    private mutating func collectCarriers(in recording: Recording) {
        for (message, contents) in zip(recording.log.messages, recording.contents) {
            var carried = ValueSet()
            for content in contents {
                let field = fields[content.fieldIndex]
                if field.carriesValues { carried.formUnion(content.values) }

                // A list or a fallback may hold values even if it is refuted or was not replayed.
                if field.isInList || field.rating == .fallback {
                    possibleValuesByReceiver[message.destination, default: ValueSet()]
                        .formUnion(content.values)
                }
            }
            if !carried.isEmpty { carriers.append(Carrier(message: message, values: carried)) }
        }
    }
}
