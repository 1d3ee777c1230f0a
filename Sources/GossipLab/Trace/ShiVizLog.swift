import Engine
import Files
import Formats
import Text

/// A trace as a log for ShiViz: the events of each node, with vector clocks.
///
/// The first line is the regular expression with which ShiViz parses the others. The second would
/// separate several runs, and is empty. Clients do not appear in the log, but the nodes' work for
/// them does.
struct ShiVizLog: TraceEncoder {
    /// The largest cluster that can be written. Each node has a clock with an entry for every node.
    static let maxNodes = 1_000

    private var clocks: VectorClocks
    /// The values that each node holds.
    private var held: [ValueSet]
    private let names: NodeNames
    /// The names as ShiViz takes them: one word each, which needs no escaping in JSON.
    private let hosts: [String]

    init(_ scenario: Scenario) {
        let names = scenario.overlay.nodeNames
        let words = (0..<scenario.nodeCount).map { index in
            names[NodeID(index)].escaping {
                let isSyntax = $0.properties.isWhitespace || "\"\\{}".unicodeScalars.contains($0)
                return isSyntax || $0.isTerminalControl ? "_" : nil
            }
        }
        self.names = names
        hosts = Set(words).count == words.count ? words : words.indices.map { "n\($0)" }
        clocks = VectorClocks(nodeCount: scenario.nodeCount)
        held = Array(repeating: ValueSet(), count: scenario.nodeCount)
    }

    var header: String { Self.header }

    /// The first two lines, which tell ShiViz how to read the others.
    static let header = #"(?<host>\S+) (?<clock>{.*})\n(?<event>.*)"# + "\n\n"

    /// Other programs, such as GoVector, write the same start, but not our time before each event.
    static let kind = FileKind(prefix: header) { text in
        let events = Substring(text.utf8.dropFirst(header.utf8.count))
        let first = #/\S+ \{.*\}\n[0-9]+\.[0-9]{3} s  /#.matchingSemantics(.unicodeScalar)
        return events.isEmpty || events.prefixMatch(of: first) != nil
    }

    mutating func append(_ entry: TimedEvent, to bytes: inout [UInt8]) {
        let time = entry.instant.sinceStart.inSeconds.fixed(3)
        for (node, text) in take(entry.event) {
            bytes += "\(hosts[node.index]) ".utf8
            clocks.write(node, hosts: hosts, into: &bytes)
            bytes += "\n\(time) s  \(names.naming(text).onOneLine.terminalEscaped)\n".utf8
        }
    }

    func footer(of run: TracedRun) -> String { "" }

    /// Updates clocks and values for `event`. Returns a text for each node at which it is an event.
    private mutating func take(_ event: RunEvent) -> [(node: NodeID, text: String)] {
        switch event {
        case .sent(let message):
            clocks.send(message)
            let content = message.content
            let text = "sends \(content.summary) to \(message.destination)\(content.purpose)"
            return [(message.source, text)]
        case .delivered(let message):
            clocks.receive(message)
            return [(message.destination, receipt(of: message))]
        case .dropped(let message, _):
            clocks.removeCopy(of: message)
            return []
        case .duplicated(let message):
            clocks.duplicate(message)
            return []
        case .learned(let node, let value, let source):
            _ = held[node.index].insert(value)
            return source == nil ? step(of: [node], "a client broadcasts \(value)") : []
        case .believed(let node, _, _): return step(of: [node], event.phrase())
        case .completed(let operation):
            guard operation.action == .read else { return [] }
            let count = held[operation.node.index].count
            return step(of: [operation.node], "answers a read with \(count.valuesText)")
        case .nodes(let nodes, let change):
            if change == .killed { for node in nodes { held[node.index] = ValueSet() } }
            return step(of: nodes, event.phrase())
        default: return []
        }
    }

    private mutating func step(
        of nodes: some Sequence<NodeID>, _ text: String
    ) -> [(node: NodeID, text: String)] {
        nodes.map { node in
            clocks.tick(node)
            return (node, text)
        }
    }

    private func receipt(of message: Message) -> String {
        let text =
            "receives \(message.content.summary) from \(message.source)\(message.content.purpose)"
        let values = message.content.values
        guard !values.isEmpty else { return text }
        let newCount = values.count { !held[message.destination.index].contains($0) }
        if newCount == values.count { return "\(text), new" }
        return newCount == 0 ? "\(text), known" : "\(text), \(newCount) of them new"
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

    /// The purpose of the message, or the protocol's verb; empty for the dissemination of new
    /// values.
    fileprivate var purpose: String {
        if let controlMessage { return " (\(controlMessage.verb))" }
        return switch (payload, kind) {
        case (.difference(_, let wanted), _): " (request for \(wanted.count.valuesText))"
        case (_, .dissemination): ""
        case (_, .repair): " (repair)"
        case (_, .request): " (request)"
        }
    }
}

extension Int {
    /// The number of values as text, such as `1 value`.
    fileprivate var valuesText: String { self == 0 ? "no values" : withNoun("value") }
}

/// The vector clocks of the nodes (Fidge and Mattern), and of the messages in flight.
struct VectorClocks {
    /// A message in flight: its sender's clock when it was sent, and the number of copies.
    private struct InFlightClock {
        let clock: [Int]
        var copyCount = 1
    }

    /// `clocks[i][j]` is the number of events of node j that node i can know of; `clocks[i][i]`
    /// counts all events of node i.
    private var clocks: [[Int]]
    /// The messages in flight, by their numbers.
    private var inFlight: [Int: InFlightClock] = [:]

    /// Creates the clocks of `nodeCount` nodes before their first events.
    init(nodeCount: Int) {
        clocks = Array(repeating: Array(repeating: 0, count: nodeCount), count: nodeCount)
    }

    /// Counts an event of `node` that involves no other node.
    mutating func tick(_ node: NodeID) {
        clocks[node.index][node.index] += 1
    }

    /// Counts the sending of a message as an event of its sender.
    mutating func send(_ message: Message) {
        tick(message.source)
        inFlight[message.number] = InFlightClock(clock: clocks[message.source.index])
    }

    /// Counts the arrival of a copy of a message as an event of its receiver.
    mutating func receive(_ message: Message) {
        let index = message.destination.index
        if let pending = inFlight[message.number] {
            for (other, count) in pending.clock.enumerated() where count > clocks[index][other] {
                clocks[index][other] = count
            }
        }
        tick(message.destination)
        removeCopy(of: message)
    }

    /// Adds a copy of the message; this is not an event at any node. Does nothing if the first copy
    /// was dropped, because the second is then dropped too.
    mutating func duplicate(_ message: Message) {
        inFlight[message.number]?.copyCount += 1
    }

    /// Removes a copy of the message that has arrived or was dropped. No clock advances.
    mutating func removeCopy(of message: Message) {
        guard var pending = inFlight[message.number] else { return }
        pending.copyCount -= 1
        inFlight[message.number] = pending.copyCount > 0 ? pending : nil
    }

    /// Appends the clock of `node` as a JSON object, with its own entry first and without zero
    /// entries.
    func write(_ node: NodeID, hosts: [String], into bytes: inout [UInt8]) {
        let clock = clocks[node.index]
        bytes += "{\"\(hosts[node.index])\":\(clock[node.index])".utf8
        for (other, count) in clock.enumerated() where other != node.index && count > 0 {
            bytes += ",\"\(hosts[other])\":\(count)".utf8
        }
        bytes.append(UInt8(ascii: "}"))
    }
}
