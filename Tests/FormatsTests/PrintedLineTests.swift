import ArgumentParser
import Engine
import Testing
import Text

@testable import Formats

@Suite struct PrintedLineTests {
    private func session(_ options: String, _ commands: String, defaults: Scenario = Scenario())
        throws -> Session
    {
        var words = try options.shellWords()
        let bare = words.first?.hasPrefix("--") == false ? [words.removeFirst()] : []
        var repetition = try SessionOptions.parse(bare + ["--do", commands])
        let all = try repetition.moveBareWords(to: ScenarioOptions.parse(words))
        return try #require(try repetition.session(with: all, defaults: defaults))
    }

    private static let lines = [
        ("--preset memberlist-lan --node-count 12", "kill n6@7.2 end@37.75948"),
        ("--topology heap", "dissemination memberlist@1 cut n0-n2|n3-n24@2 end@9"),
        ("--preset epidemic --topology random-regular:4", "kill n3@0 end@60"),
        ("--preset epidemic --fault 'kill n3 at 1s'", "drop next n1>n2@0.5 end@60"),
        ("--dissemination hub", "kill n0@2 restart n0@3 end@14"),
        ("--protocol hub --rest 250ms", "batch-interval 50ms@1 kill n0@2 end@14"),
        ("--protocol hub --nemesis kill", "end@14"),
        ("--protocol hub --seed 42 --preset maelstrom-grid", "engine=4 endless kill n0@2 end@14"),
        ("--protocol swim", "kill n3@2 end@20"),
        ("--protocol rumor --fault 'kill n12 at 0s'", "end@3"),
        ("--rate 0 --gossip-mode pull", "rate 5@1 end@3"),
        ("--value-interval 50ms --time-limit 4", "heap@1"),
        ("--until-converged", "heap@1 end@3"), ("--until-converged", "endless heap@1 end@3"),
        ("", "engine=2 dissemination memberlist@1 end@9"),
        ("", "version=0.15.0 heap@1 end@9"),
    ]

    @Test(arguments: lines)
    func `the spelling of a time selects nothing`(options: String, commands: String) throws {
        let withUnits = commands.replacing(/@[\d.]+/) { "\($0.output)s" }
        #expect(try session(options, commands) == session(options, withUnits))
    }

    @Test(
        arguments: lines, [Scenario(), .interactiveDefault, .interactiveDefault.withoutAntiEntropy])
    func `a printed line gives its run under the defaults of any program`(
        line: (options: String, commands: String), defaults: Scenario
    ) throws {
        let typed = try session(line.options, line.commands)
        let words = try #require(typed.arguments)
        let again = try session(
            Array(words.dropLast(2)).shellCommand, try #require(words.last), defaults: defaults)
        #expect(again.scenario == typed.scenario && again.entries == typed.entries)
        #expect(again.replayWarning == nil)
    }

    @Test(arguments: ["", "--protocol plumtree", "--time-limit 20", "--rate 5 --gossip-mode pull"])
    func `commands change no default, and an end only the time limit`(options: String) throws {
        var expected = try ScenarioOptions.parse(options.shellWords()).scenario()
        #expect(try session(options, "kill n3@2s").scenario == expected)

        if !options.contains("--time-limit") { expected.workload.timeLimit = nil }
        #expect(try session(options, "kill n3@2s end@9s").scenario == expected)
    }

    @Test func `a run until convergence stays one if it has an end`() throws {
        #expect(try session("--until-converged", "kill n3@0.2 end@24").scenario.endsAtConvergence)
    }

    @Test func `an earlier version implies its defaults`() throws {
        let old = try session("", "version=0.15.0 kill n3@2 end@9")
        #expect(old.scenario == .dashboardBase && old.replayWarning?.contains("0.15.0") == true)

        let withoutHandOff = try session("default-node --no-hand-off", "end@9").scenario
        #expect(try session("default-node", "version=0.15.0 end@9").scenario == withoutHandOff)
        #expect(
            try session("default-node --hand-off", "version=0.15.0 end@9").scenario
                != withoutHandOff)

        #expect(try !session("swim", "version=0.5.0 end@9").scenario.detectsFailures)
        #expect(try session("swim", "version=0.6.0 end@9").scenario.detectsFailures)
    }

    @Test func `a printed line has the challenge of its run`() throws {
        var judged = try session("hub --challenge 3c", "heap@1 end@9")
        judged.challenge = BroadcastChallenge.named("3c")
        #expect(
            judged.arguments == ["--challenge", "3c", "--protocol", "hub", "--do", "heap@1 end@9"])
    }

    @Test(arguments: ["version=", "version=new", "version=1", "version=0.9.0.1"])
    func `a wrong version is refused`(word: String) {
        let error = #expect(throws: ValidationError.self) { try session("", "\(word) end@1") }
        #expect(error?.message.contains("such as version=\(Release.version)") == true)
    }

    @Test func `a version after a command is refused`() {
        let error = #expect(throws: ValidationError.self) { try session("", "end@1 version=0.9") }
        #expect(error?.message.contains("before the first command") == true)
    }

    @Test func `releases are ordered by their numbers`() throws {
        #expect(try #require(ReleaseNumber("0.9")) < #require(ReleaseNumber("0.10.0")))
        #expect("\(ReleaseNumber.current)" == Release.version)
    }
}
