import Engine
import Formats
import Maelstrom
import ProtocolFiles
import Synchronization
import Text

/// The speed of a protocol file, which `gossip-lab bench --protocol` prints.
///
/// The file runs in a Python process, which gets the nodes' *events*, such as messages and timers,
/// over a pipe. The *bare echo* sends that process empty requests, and so measures the pipes alone.
/// Two runs of the protocol follow, in a small and in a large cluster.
struct ProtocolBenchmark {
    private struct Part {
        let name: String
        let eventCount: Int
        let seconds: Double

        var eventsPerSecond: Double { Double(eventCount) / seconds }
    }

    private let parts: [Part]

    init(_ file: ProtocolFile) throws {
        let echoCount = 10_000
        let echoSeconds = try Self.seconds { try file.echo(count: echoCount) }

        // The defaults are 25 nodes at 100 op/s.
        let defaultCluster = ""
        let largeCluster =
            "--topology random-regular:8 --node-count 10000 --until-converged --network ideal"
        parts = [
            Part(name: "bare echo", eventCount: echoCount, seconds: echoSeconds),
            try Self.run("25 nodes, 100 op/s for 20 s", of: file, with: defaultCluster),
            try Self.run("10,000 nodes, one value", of: file, with: largeCluster),
        ]
    }

    private static func run(_ name: String, of file: ProtocolFile, with options: String) throws
        -> Part
    {
        let counter = CountingRunner(file.runner)
        var countedFile = file
        countedFile.runner = counter

        var scenario = try GivenSettings(arguments: options.shellWords()).scenario()
        scenario.broadcastProtocol.switchRule(DisseminationRule(countedFile))

        let seconds = seconds { _ = Experiment(scenario).run() }
        return Part(
            name: name, eventCount: counter.count.load(ordering: .relaxed), seconds: seconds)
    }

    private static func seconds(of work: () throws -> Void) rethrows -> Double {
        try ContinuousClock().measure(work) / .seconds(1)
    }

    /// A line for each part, such as `bare echo   10,000 events   0.20 s   50,000 per second`.
    var text: String {
        let lines = parts.map { part in
            let name = part.name.padded(to: 28)
            let eventCount = part.eventCount.grouped.rightAligned(to: 10)
            let seconds = part.seconds.fixed(2).rightAligned(to: 8)
            let rate = part.eventsPerSecond.withNoDecimals.rightAligned(to: 10)
            return "\(name)\(eventCount) events\(seconds) s\(rate) per second"
        }
        return lines.joined(separator: "\n")
    }

    var json: JSONValue {
        let parts = parts.map { part -> JSONValue in
            [
                "name": .string(part.name), "event-count": JSONValue(part.eventCount),
                "seconds": JSONValue(part.seconds),
                "events-per-second": JSONValue(part.eventsPerSecond),
            ]
        }
        return ["version": .string(Release.version), "protocol": .array(parts)]
    }
}

/// A runner that counts the events which it passes on to another.
private final class CountingRunner: ProtocolRunner {
    let count = Atomic(0)
    private let runner: any ProtocolRunner

    init(_ runner: any ProtocolRunner) { self.runner = runner }

    func handle(_ event: NodeEvent, at node: inout NodeContext) throws(ProtocolFailure)
        -> NodeEffects
    {
        count.add(1, ordering: .relaxed)
        return try runner.handle(event, at: &node)
    }

    /// Prefetched events are counted when they reach `handle`.
    func prefetch(_ events: [ExpectedEvent]) -> Int { runner.prefetch(events) }

    func fields(of node: NodeContext) -> [ProtocolField] { runner.fields(of: node) }
}
