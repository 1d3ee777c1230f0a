import Checkers
import Engine
import Maelstrom

/// Tells which messages between nodes and services carried a value, so that a diagnosis can explain
/// why a node lacks it. A *value* is a number that a client has broadcast or added to a set; every
/// node's reads should show it in the end.
///
/// A *field* is a place in the bodies of one type of message: `{"type":"gossip","items":[3,4]}` has
/// the field `gossip.items.[]`. Programs name their fields as they like, so the fields that carry
/// values are inferred:
///
/// 1. The *candidates* are the fields that hold only numbers which clients have added, and that do
///    not look like constants. A candidate is *strong* if it is a list, or has a key that the
///    workload uses for values. The other candidates may be counters. They are ignored if their
///    type of message has a strong candidate, and are *fallbacks* if it has none:
///
///        {"type":"gossip","items":[3,4]}   strong: a list
///        {"type":"push","value":3}         strong: the workload's key for a value
///        {"type":"gossip","seq":7}         ignored: `gossip` has `items`
///        {"type":"relay","v":3}            a fallback
///
/// 2. A replay of the run *refutes* each strong candidate that ever holds a number which its sender
///    had not received before. If the rest cannot explain the reads, the replay is repeated with
///    the fallbacks too.
/// 3. The fields that pass the replay carry values. A message with such values is a *carrier*.
///
/// Values in other encodings, such as ranges or bitmaps, are not found, and `explainsAllReads` is
/// false then.
struct ValueFlow {
    typealias Message = TrafficLog.Message

    /// A message that contains values.
    struct Carrier {
        let message: Message
        let values: ValueSet
    }

    /// The numbers in one field of one message, as far as clients have added them as values.
    private struct FieldContent {
        let fieldIndex: Int
        var values = ValueSet()
    }

    /// A place in the bodies of one type of message, and the evidence about it.
    private struct Field {
        let messageType: String
        let isInList: Bool
        /// True if the path has a key that the workload uses for values, such as `messages`.
        let hasValueKey: Bool
        /// The values in this field, over all messages.
        var seenValues = ValueSet()
        var isCandidate = true
        /// True for a candidate whose type of message has no strong candidate.
        var isFallback = false
        /// True if the field was chosen for the replay, and is not refuted.
        var carriesValues = false

        var isStrongCandidate: Bool { isCandidate && (isInList || hasValueKey) }
    }

    /// The input of a replay.
    private struct Recording {
        let log: TrafficLog
        /// The sends and the arrivals of all messages, in order.
        let steps: [TrafficLog.Step]
        /// Element i has the fields of message i; none if a client sent or received it.
        let contents: [[FieldContent]]
    }

    /// The number of different values that a candidate needs unless it `hasValueKey`.
    private static let minDistinctValues = 3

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
    /// The indices into `fields` by name, such as `gossip.items.[]`.
    private var fieldIndices: [String: Int] = [:]

    /// The names of the fields that carry values, as far as the run shows.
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

        // `sender` is the program that really sent a message. So a request that a node forwards in
        // a client's name does not count as an addition.
        for message in trafficLog.messages where trafficLog.clients.contains(message.sender) {
            if let value = message.addedValue { additions[value] = message }
        }
        hasSpread = shownValues.contains { node, values in
            values.contains { value in additions[value]?.destination != node }
        }

        let contents = readContents(of: trafficLog)
        rateCandidates()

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

    // MARK: 1. Candidates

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

    /// Adds the numbers at a place to the `contents` of its message.
    private mutating func add(_ place: NumberFinder.Place, to contents: inout [FieldContent]) {
        let fieldIndex = findOrAddField(at: place)

        // Several places in one message may belong to the same field.
        let contentIndex = contents.lastIndex { $0.fieldIndex == fieldIndex } ?? contents.count
        if contentIndex == contents.count { contents.append(FieldContent(fieldIndex: fieldIndex)) }

        for number in place.numbers {
            // A single number that no client has added rules the field out. A fraction is nil.
            if let number, let value = ValueID(ofClient: number), additions[value] != nil {
                _ = contents[contentIndex].values.insert(value)
                _ = fields[fieldIndex].seenValues.insert(value)
            } else {
                fields[fieldIndex].isCandidate = false
            }
        }
    }

    /// Returns the index of the field to which a place belongs.
    private mutating func findOrAddField(at place: NumberFinder.Place) -> Int {
        let name = place.field
        if let index = fieldIndices[name] { return index }

        // A path is the type of the message, followed by keys: `["gossip", "items", "[]"]`.
        let keys = place.path.dropFirst()
        let field = Field(
            messageType: place.path[0], isInList: place.path.contains("[]"),
            hasValueKey: keys.contains(where: valueKeys.contains))
        let index = fields.count
        fields.append(field)
        fieldIndices[name] = index
        return index
    }

    /// Rules out the candidates with too few values, and marks the fallbacks.
    private mutating func rateCandidates() {
        // A constant or a flag may look like a value that has spread early.
        for index in fields.indices where !fields[index].hasValueKey {
            let hasFewValues = fields[index].seenValues.count < Self.minDistinctValues
            if hasFewValues { fields[index].isCandidate = false }
        }

        let typesWithStrongCandidate = Set(fields.filter(\.isStrongCandidate).map(\.messageType))
        for index in fields.indices where fields[index].isCandidate {
            fields[index].isFallback = !typesWithStrongCandidate.contains(fields[index].messageType)
        }
    }

    // MARK: 2. Replay

    /// Decides anew which fields carry values, and sets `explainsAllReads`.
    private mutating func inferFields(
        from recording: Recording, toExplain shownValues: [String: ValueSet], usesFallbacks: Bool
    ) {
        for index in fields.indices {
            let field = fields[index]
            fields[index].carriesValues =
                field.isStrongCandidate || (usesFallbacks && field.isFallback)
        }

        // Each replay that fails has refuted a field, so this loop ends.
        var received: [String: ValueSet]?
        repeat {
            received = replay(recording)
        } while received == nil

        // If no value has spread, there is nothing to explain, and `explainsAllReads` stays false.
        guard hasSpread else { return }
        explainsAllReads = shownValues.allSatisfy { node, values in
            values.isSubset(of: received?[node] ?? ValueSet())
        }
    }

    /// Follows the values through the run, and refutes each field in which a program sends a value
    /// that it has not received.
    ///
    /// Returns the values that each program has received; nil if a field was refuted on the way,
    /// because the values that came through that field do not count.
    private mutating func replay(_ recording: Recording) -> [String: ValueSet]? {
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
        return hasRefutedField ? nil : received
    }

    // MARK: 3. Carriers

    /// Fills `carriers` and `possibleValuesByReceiver`.
    private mutating func collectCarriers(in recording: Recording) {
        for (message, contents) in zip(recording.log.messages, recording.contents) {
            var carried = ValueSet()
            for content in contents {
                let field = fields[content.fieldIndex]
                if field.carriesValues { carried.formUnion(content.values) }

                // These numbers might be values even if the field is refuted.
                if field.isInList || field.isFallback {
                    possibleValuesByReceiver[message.destination, default: ValueSet()]
                        .formUnion(content.values)
                }
            }
            if !carried.isEmpty { carriers.append(Carrier(message: message, values: carried)) }
        }
    }
}
