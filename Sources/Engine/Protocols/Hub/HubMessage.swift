/// A message of the hub protocol; see `HubNode`.
struct HubMessage: Hashable, Sendable {
    /// The hub that the sender follows.
    let leadership: Leadership
    let entries: [SequencedValue]
    /// Nil for a message that this version does not know. Its leadership and entries still count.
    let body: Body?

    enum Body: Hashable, Sendable {
        /// Carries new values to the hub.
        case report(Report)
        /// Carries new values to all nodes. A batch without values is a heartbeat.
        case batch(Batch)
        /// Carries the values that a report has requested. It repeats the number of that report,
        /// and can request values in return.
        case answer(Report)
        /// Says that the sender has restarted.
        case hello
        /// Acknowledges a `hello`.
        case welcome
    }

    /// The fields of a report, and of its answer.
    struct Report: Hashable, Sendable {
        /// The number of the report, which is unique for its node.
        let number: Int
        /// The sender's vector, if it asks for the values that are missing from it.
        let request: VersionVector?

        /// Returns the number of a report: the time of its sending. Unlike a counter, the time does
        /// not start again when the node restarts.
        static func number(sentAt time: Instant) -> Int { Int(time.microseconds) }

        /// The time at which the report with this `number` was sent.
        var reportTime: Instant { Instant(microseconds: Int64(number)) }
    }

    struct Batch: Hashable, Sendable {
        /// The position in the hub's series of batches, from 0, by which a node notices a gap.
        let number: Int
        /// In a heartbeat, the fingerprint of the hub's vector, by which a node checks that it has
        /// the same values as the hub. In any other batch it is 0, and ignored.
        let fingerprint: Int
        /// A receipt for each report that has arrived since the previous batch.
        var receipts: [Receipt] = []
    }

    /// The hub's acknowledgement of a report.
    struct Receipt: Hashable, Sendable {
        let source: NodeID
        let reportNumber: Int
        /// The time for which the report has waited at the hub.
        let wait: TimeSpan
    }

    var isReport: Bool { if case .report = body { true } else { false } }
}

/// The encoding as a `ControlMessage`, which consists of a verb and a list of integers:
///
///     term, hub, the origins and sequence numbers of the entries, the fields of the body
///
/// The values themselves travel beside the control message, in the order of the entries.
extension HubMessage {
    private enum Verb: String {
        case report, batch, answer, hello, welcome
    }

    /// Decodes a message; nil if it belongs to another protocol.
    init?(_ controlMessage: ControlMessage, carrying values: [ValueID], nodeCount: Int) {
        // Each step removes its integers from the front of `numbers`, which leaves the body.
        var numbers = controlMessage.numbers[...]
        guard let term = numbers.popFirst(), let hub = numbers.popFirst(),
            (0..<nodeCount).contains(hub),
            let entries = [SequencedValue](values, &numbers, nodeCount: nodeCount)
        else { return nil }

        leadership = Leadership(term: term, hub: NodeID(hub))
        self.entries = entries
        body =
            switch Verb(rawValue: controlMessage.verb) {
            case .report: Report(numbers, nodeCount: nodeCount).map(Body.report)
            case .batch: Batch(numbers, nodeCount: nodeCount).map(Body.batch)
            case .answer: Report(numbers, nodeCount: nodeCount).map(Body.answer)
            case .hello: .hello
            case .welcome: .welcome
            case nil: nil
            }
    }

    static func content(
        _ body: Body, carrying entries: [SequencedValue], under leadership: Leadership
    ) -> Message.Content {
        let (verb, fields): (Verb, [Int]) =
            switch body {
            case .report(let report): (.report, report.numbers)
            case .batch(let batch): (.batch, batch.numbers)
            case .answer(let report): (.answer, report.numbers)
            case .hello: (.hello, [])
            case .welcome: (.welcome, [])
            }

        let header: [Int] = [leadership.term, leadership.hub.index] + entries.numbers

        // For the statistics, only reports and batches with values count as dissemination.
        // An answer repairs a loss.
        let disseminates = !entries.isEmpty && verb != .answer
        return Message.Content(
            disseminates ? .dissemination : .repair, carrying: entries.map(\.value),
            ControlMessage(verb.rawValue, numbers: header + fields))
    }
}

extension HubMessage.Report {
    fileprivate var numbers: [Int] { [number] + VersionVector.numbers(ofRequest: request) }

    fileprivate init?(_ numbers: ArraySlice<Int>, nodeCount: Int) {
        guard let number = numbers.first else { return nil }
        self.number = number
        request = VersionVector(request: numbers.dropFirst(), nodeCount: nodeCount)
    }
}

extension HubMessage.Batch {
    /// The number, the fingerprint, and then three numbers for each receipt.
    fileprivate var numbers: [Int] {
        [number, fingerprint]
            + receipts.flatMap { [$0.source.index, $0.reportNumber, Int($0.wait.microseconds)] }
    }

    fileprivate init?(_ numbers: ArraySlice<Int>, nodeCount: Int) {
        var rest = numbers
        guard let number = rest.popFirst(), let fingerprint = rest.popFirst() else { return nil }
        self.init(number: number, fingerprint: fingerprint)

        while let node = rest.popFirst(), let report = rest.popFirst(), let wait = rest.popFirst() {
            guard (0..<nodeCount).contains(node) else { continue }
            receipts.append(
                HubMessage.Receipt(
                    source: NodeID(node), reportNumber: report, wait: .microseconds(Int64(wait))))
        }
    }
}
