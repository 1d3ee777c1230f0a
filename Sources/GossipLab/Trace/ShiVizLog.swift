import Engine
import Files
import Formats
import Text

/// A trace as a log for ShiViz, which draws a run as a space-time diagram.
///
/// Each event takes two lines: the node with its vector clock, and a description.
///
///     n4 {"n4":2,"n3":3}
///     0.167 s  receives 0 from n3, new
///
/// Here `0` is a value. Clients do not appear in the log, but the nodes' work for them does.
struct ShiVizLog: TraceEncoder {
    /// Something that happens at one node, which ShiViz draws as a point on that node's line.
    private struct NodeEvent {
        let node: NodeID
        let text: String
    }

    /// The largest cluster that can be written. Each node has a clock with an entry for every node.
    static let maxNodes = 1_000

    /// The first two lines of a log. The first is the regular expression with which ShiViz parses
    /// the events. The second would separate several runs, and is empty.
    static let header = #"(?<host>\S+) (?<clock>{.*})\n(?<event>.*)"# + "\n\n"

    /// Recognizes a log that we have written, which `--output` may overwrite. Other programs may
    /// write the same header, so our time before the first event is checked too.
    static let kind = FileKind(prefix: header) { text in
        let events = Substring(text.utf8.dropFirst(header.utf8.count))
        // Matches `n4 {"n4":2,"n3":3}`, a line break, and `0.167 s  `.
        let startOfEvent = #/\S+ \{.*\}\n[0-9]+\.[0-9]{3} s  /#.matchingSemantics(.unicodeScalar)
        return events.isEmpty || events.prefixMatch(of: startOfEvent) != nil
    }

    private var clocks: VectorClocks
    private var heldValues: [ValueSet]
    /// The values of each node's own clients, which it keeps on disk; empty unless it is durable.
    private var storedValues: [ValueSet]
    private let areNodesDurable: Bool
    /// The names that the topology gives its nodes, such as `New York`.
    private let names: NodeNames
    /// The names as ShiViz takes them: one word each, which needs no escaping in JSON.
    private let hosts: [String]

    init(_ scenario: Scenario) {
        names = scenario.topology.nodeNames
        hosts = Self.hostNames(for: names, nodeCount: scenario.nodeCount)
        clocks = VectorClocks(nodeCount: scenario.nodeCount)
        heldValues = Array(repeating: ValueSet(), count: scenario.nodeCount)
        storedValues = heldValues
        areNodesDurable = scenario.hasDurableNodes
    }

    /// Returns each name as one word, such as `New_York`. If two of these words would be equal, all
    /// nodes get their default names, `n0`, `n1` and so on.
    private static func hostNames(for names: NodeNames, nodeCount: Int) -> [String] {
        let jsonSyntax = #""\{}"#.unicodeScalars
        let words = (0..<nodeCount).map { index in
            names[NodeID(index)].escaping { scalar in
                let isSyntax = scalar.properties.isWhitespace || jsonSyntax.contains(scalar)
                return isSyntax || scalar.isTerminalControl ? "_" : nil
            }
        }

        let areDistinct = Set(words).count == words.count
        return areDistinct ? words : words.indices.map { "n\($0)" }
    }

    var header: String { Self.header }

    mutating func append(_ entry: TimedEvent, to bytes: inout [UInt8]) {
        let time = entry.instant.sinceStart.inSeconds.fixed(3)
        for event in record(entry.event) {
            bytes += "\(hosts[event.node.index]) ".utf8
            clocks.write(event.node, hosts: hosts, into: &bytes)
            let textWithNodeNames = names.naming(event.text)
            bytes += "\n\(time) s  \(textWithNodeNames.onOneLine.terminalEscaped)\n".utf8
        }
    }

    func footer(of run: TracedRun) -> String { "" }

    /// Updates the clocks and the held values for `event`, and returns what the log shows of it.
    private mutating func record(_ event: TraceEvent) -> [NodeEvent] {
        switch event {
        case .sent(let message):
            clocks.send(message)
            let content = message.content
            let text = "sends \(content.summary) to \(message.destination)\(content.purpose)"
            return [NodeEvent(node: message.source, text: text)]
        case .delivered(let message):
            clocks.receive(message)
            return [NodeEvent(node: message.destination, text: receiptText(of: message))]
        case .dropped(let message, _):
            clocks.removeCopy(of: message)
            return []
        case .duplicated(let message):
            clocks.duplicate(message)
            return []
        case .learned(let node, let value, let source):
            _ = heldValues[node.index].insert(value)
            // A value from another node is shown with the receipt of its message.
            let isFromNode = source != nil
            if isFromNode { return [] }

            // After a crash, a durable node learns its clients' values again, without a source.
            if storedValues[node.index].contains(value) {
                return recordLocalEvent(at: [node], "recovers \(value) from its disk")
            }
            if areNodesDurable { _ = storedValues[node.index].insert(value) }
            return recordLocalEvent(at: [node], "a client broadcasts \(value)")
        case .believed(let node, _, _):
            return recordLocalEvent(at: [node], event.phrase())
        case .completed(let operation):
            // A broadcast was already shown when the node learned it.
            guard operation.action == .read else { return [] }
            let values = heldValues[operation.node.index].count.valuesText
            return recordLocalEvent(at: [operation.node], "answers a read with \(values)")
        case .nodes(let nodes, let change):
            if change == .killed {
                for node in nodes { heldValues[node.index] = ValueSet() }
            }
            return recordLocalEvent(at: nodes, event.phrase())
        default:
            return []
        }
    }

    /// Advances the clocks of `nodes` for an event that involves no message.
    private mutating func recordLocalEvent(
        at nodes: some Sequence<NodeID>, _ text: String
    ) -> [NodeEvent] {
        nodes.map { node in
            clocks.tick(node)
            return NodeEvent(node: node, text: text)
        }
    }

    /// Returns a text such as `receives 3, 5, 8 from n3, 2 of them new`.
    private func receiptText(of message: Message) -> String {
        let content = message.content
        let text = "receives \(content.summary) from \(message.source)\(content.purpose)"
        let values = content.values
        guard !values.isEmpty else { return text }

        let newCount = values.count { !heldValues[message.destination.index].contains($0) }
        if newCount == values.count { return "\(text), new" }
        if newCount == 0 { return "\(text), known" }
        return "\(text), \(newCount) of them new"
    }
}

extension Message.Content {
    private static let maxListed = 8

    /// The content of the message: `17`, `3, 5, 8`, `12 values`, `a digest of 12 values`.
    fileprivate var summary: String {
        if case .digest(let held) = payload { return "a digest of \(held.count.valuesText)" }
        guard (1...Self.maxListed).contains(valueCount) else { return valueCount.valuesText }
        return values.map { "\($0)" }.joined(separator: ", ")
    }

    /// The purpose of the message, as a suffix such as ` (repair)`; empty if it spreads new values.
    /// A protocol's own control message is named by its verb, as in ` (graft)`.
    fileprivate var purpose: String {
        if let controlMessage { return " (\(controlMessage.verb))" }

        // A `difference` is the reply to a digest. It also requests what its sender lacks.
        return switch (payload, kind) {
        case (.difference(_, let wanted), _): " (request for \(wanted.count.valuesText))"
        case (_, .dissemination): ""
        case (_, .repair): " (repair)"
        case (_, .request): " (request)"
        }
    }
}

extension Int {
    fileprivate var valuesText: String { self == 0 ? "no values" : withNoun("value") }
}
