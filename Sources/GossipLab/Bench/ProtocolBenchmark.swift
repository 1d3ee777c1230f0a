import Engine
import Formats
import Maelstrom
import ProtocolFiles
import Synchronization
import Text

/// The speed of a protocol file, beside that of the pipes to its Python process.
struct ProtocolBenchmark {
    /// A timed part of the benchmark.
    private struct Part {
        let name: String
        let eventCount: Int
        let seconds: Double

        var rate: Double { Double(eventCount) / seconds }
    }

    private let parts: [Part]

    init(_ file: ProtocolFile) throws {
        let echoCount = 10_000
        let echoes = try Self.seconds { try file.echo(count: echoCount) }
        let large =
            "--topology random-regular:8 --node-count 10000 --until-converged --network ideal"
        parts = [
            Part(name: "bare echo", eventCount: echoCount, seconds: echoes),
            try Self.run("25 nodes, 100 op/s for 20 s", of: file, with: ""),
            try Self.run("10,000 nodes, one value", of: file, with: large),
        ]
    }

    private static func run(_ name: String, of file: ProtocolFile, with options: String) throws
        -> Part
    {
        var (scenario, file) = (try GivenSettings(arguments: options.shellWords()).scenario(), file)
        let counter = CountingRunner(file.runner)
        file.runner = counter
        scenario.broadcastProtocol.switchRule(DisseminationRule(file))
        let seconds = seconds { _ = Experiment(scenario).run() }
        return Part(
            name: name, eventCount: counter.count.load(ordering: .relaxed), seconds: seconds)
    }

    private static func seconds(of work: () throws -> Void) rethrows -> Double {
        try ContinuousClock().measure(work) / .seconds(1)
    }

    var text: String {
        parts.map { part in
            part.name.padded(to: 28) + part.eventCount.grouped.rightAligned(to: 10) + " events"
                + part.seconds.fixed(2).rightAligned(to: 8) + " s"
                + part.rate.withNoDecimals.rightAligned(to: 10) + " per second"
        }.joined(separator: "\n")
    }

    var json: JSONValue {
        let parts = parts.map { part -> JSONValue in
            [
                "name": .string(part.name), "event-count": JSONValue(part.eventCount),
                "seconds": JSONValue(part.seconds), "events-per-second": JSONValue(part.rate),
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

    func prefetch(_ events: [ExpectedEvent]) -> Int { runner.prefetch(events) }

    func fields(of node: NodeContext) -> [ProtocolField] { runner.fields(of: node) }
}
