import Drawing
import Engine
import Files
import Foundation
import Maelstrom
import Testing

@testable import Formats
@testable import GossipTUI

/// Sessions that are saved and opened again.
@Suite struct SessionTests {
    private static let commands: [ClusterCommand] = [
        .broadcast(at: NodeID(3)), .change(.topology(.heap)), .change(.rate(12.5)),
        .change(.rate(0)),
        .change(
            .broadcastProtocol(
                BroadcastProtocol(
                    .infectAndDie(fanout: 3),
                    batching: .every(.milliseconds(50), sendsEmpty: true),
                    antiEntropy: .push(every: .seconds(2), fanout: 2, relays: false)))),
        .change(
            .broadcastProtocol(
                BroadcastProtocol(.flood, batching: .eager, antiEntropy: nil))),
        .partition(.majoritiesRing), .heal,
        .strike(.kill(.nodes(.nodes(NodeSet([NodeID(1), NodeID(2), NodeID(9)]))))),
        .strike(.pause(.one)), .restart(NodeID(1)), .resume(NodeID(24)),
    ]

    @Test(arguments: commands)
    func aCommandIsReadBackFromItsLine(command: ClusterCommand) throws {
        var scenario = Scenario()
        scenario.broadcastProtocol.rule = .antiEntropyOnly
        let line = command.line(over: scenario)
        #expect(try ClusterCommand(line: line, over: scenario) == command, "\(line)")
    }

    @Test(arguments: [
        "cut n3|n7", "loss 0.25 n0>*", "duplicate 0.5 *|*", "clog 500ms n1|n2-n4", "heal n3|n7",
        "latency 20 latency-dist exponential loss 0.1", "nemesis kill,pause nemesis-interval 5",
        "nemesis none",
    ])
    func aLineIsWrittenAgainAsItWasRead(line: String) throws {
        let command = try ClusterCommand(line: line, over: Scenario())
        #expect(command.line(over: Scenario()) == line)
    }

    @Test func aChangeOfANetworkWithALatencyMapIsReadBack() throws {
        var scenario = Scenario.dashboardBase
        scenario.nodeCount = 3
        scenario.network.latencyMap = LatencyMap(
            name: "m", groups: ["a", "b"], groupOfNode: [0, 1, 1], means: [[5, 7], [7, 9]])
        var network = scenario.network
        network.loss = 0.1
        let command = ClusterCommand.change(.network(network))
        #expect(command.line(over: scenario) == "loss 0.1")
        #expect(try ClusterCommand(line: "loss 0.1", over: scenario) == command)
    }

    @Test(arguments: [
        ("latency 3 network ideal", "'network' cannot change"),
        ("topology heap node-count 9", "'node-count' cannot change"),
        ("rate 5 topology heap", "more than one command"), ("", "no command"),
        ("dance", "no command"),
        ("latency", "Missing value"), ("broadcast n25", "n0 to n24"),
    ])
    func aLineThatIsNoCommandIsRefused(line: String, reason: String) {
        #expect {
            try ClusterCommand(line: line, over: Scenario())
        } throws: { error in
            "\(error)".contains(reason)
        }
    }

    /// Returns a run without a time limit, with several commands at one instant and one later.
    private func run() -> ClusterRun {
        var run = ClusterRun(Scenario.dashboardBase)
        run.advance(to: .zero + .milliseconds(1_700))
        for command in Self.commands.prefix(6) { run.apply(command) }
        run.advance(to: .zero + .milliseconds(4_321))
        for _ in 0..<7 { _ = run.step(.event) }
        run.apply(.partition(.majority))
        run.advance(to: .zero + .seconds(9))
        return run
    }

    private func screen(of run: ClusterRun) -> String {
        var state = Scene.state(run.snapshot(recentValueCount: 120), columns: 120, rows: 40)
        state.run.cluster.timeline = run.timeline
        state.run.cluster.details = run.details(for: state)
        return render(state).text
    }

    @Test func aSavedSessionHasTheSameRunAndTheSameLastScreen() throws {
        let run = run()
        let text = run.session.json(with: run.report).prettyDescription
        let session = try Session(JSONValue(parsing: Array(text.utf8)[...]))
        #expect(session == run.session)
        let again = ClusterRun(session)
        #expect(again.session.digest == session.digest)
        #expect(screen(of: again) == screen(of: run))
    }

    @Test func aSessionMayEndAmidAnInstant() throws {
        var scenario = Scenario.dashboardBase
        scenario.topology = .total
        scenario.workload.rate = 0
        scenario.network.delivery = .ideal
        var run = ClusterRun(scenario)
        for _ in 0..<5 { _ = run.step(.delivery) }
        let session = run.session
        #expect(ClusterRun(session).session == session)
        _ = run.step(.delivery)
        #expect(run.now == session.end?.instant)
        #expect(run.session.digest != session.digest)
        run.seek(to: .zero)
        #expect(ClusterRun(run.session).session == run.session)
    }

    @Test func whatIsLookedAtInThePastIsSavedToItsEnd() throws {
        var run = run()
        let whole = run.session
        run.seek(to: .zero + .seconds(2))
        #expect(run.session == whole)
    }

    @Test func theReportOfALaboratorysRunIsAScenarioToo() throws {
        let report = Experiment(NamedScenario.maelstromGrid.scenario).run()
        let session = try Session(report.json)
        #expect(!session.hasActivity)
        #expect(session.scenario == NamedScenario.maelstromGrid.scenario)
    }

    @Test(arguments: [
        ("\"do\": \"heal\"", "\"do\": \"dance\"", "command"),
        ("\"do\": \"heal\"", "\"do\": \"restart n99\"", "nodes are n0 to n24"),
        ("\"us\": 1700000", "\"us\": 9999999999999999", "microseconds"),
        ("\"us\": 9000000", "\"us\": 1000000", "come after the one before"),
        ("\"topology\": \"grid\"", "\"topology\": \"cube\"", "cube"),
        ("\"commands\": [", "\"commands\": 3, \"others\": [", "must be an array"),
        ("\"digest\": \"", "\"digest\": \"x", "hexadecimal"),
    ])
    func whatIsWrongWithASessionIsSaid(old: String, new: String, reason: String) throws {
        var run = run()
        run.apply(.heal)
        let text = run.session.json(with: run.report).prettyDescription
        let broken = text.replacing(old, with: new, maxReplacements: 1)
        try #require(broken != text)
        #expect {
            try Session(JSONValue(parsing: Array(broken.utf8)[...]))
        } throws: { error in
            "\(error)".contains(reason)
        }
    }

    // MARK: Files

    private func exports() -> Exports {
        let run = run()
        return Exports(
            screen: render(Scene.state(run.snapshot(recentValueCount: 80), columns: 80, rows: 24)),
            session: run.session, report: run.report, table: MetricsTable(run.stretches),
            theme: .terminal,
            cast: Asciicast.header(columns: 80, rows: 24))
    }

    @Test func aFileIsWhatItsNameEndsIn() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "exports-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let exports = exports()
        for kind in Exports.Kind.allCases {
            let path = folder.appending(path: "a.\(kind.rawValue)").path()
            #expect(
                exports.write(to: path) == Exports.Receipt(notice: "wrote \(path)", files: [path]))
            // A second time, in place of the first file.
            #expect(
                exports.write(to: path) == Exports.Receipt(notice: "wrote \(path)", files: [path]))
            let text = try String(contentsOfFile: path, encoding: .utf8)
            #expect(text == exports.text(of: kind) + "\n")
        }
        let path = folder.appending(path: "mine.csv").path()
        try "my own figures".write(toFile: path, atomically: true, encoding: .utf8)
        #expect(exports.write(to: path).notice.contains("another kind exists"))
        #expect(exports.write(to: path).files.isEmpty)
        var later = exports
        later.ownFiles = [try #require(FileVersion(path: path))]
        #expect(later.write(to: path).files == [path])
        #expect(
            exports.write(to: "screen.png").notice.contains(
                "must end in .json, .csv, .txt, .svg, .cast"))
        #expect(exports.write(to: "/nowhere/at/all.txt").notice.contains("cannot be written"))
    }
}
