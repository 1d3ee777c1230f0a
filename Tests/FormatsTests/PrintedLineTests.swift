import ArgumentParser
import Engine
import Testing
import Text

@testable import Formats

@Suite struct PrintedLineTests {
    private func session(_ options: String, _ commands: String) throws -> Session {
        var words = try options.shellWords()
        let bare = words.first?.hasPrefix("--") == false ? [words.removeFirst()] : []
        var repetition = try SessionOptions.parse(bare + ["--do", commands])
        let all = try repetition.moveBareWords(to: ScenarioOptions.parse(words))
        return try #require(try repetition.session(with: all))
    }

    private func releases(of session: Session) -> [String] {
        session.plannedRun.flawedLegacyModels.map { "\($0.lastRelease)" }
    }

    @Test(arguments: [
        ("--preset memberlist-lan --node-count 12", "kill n6@7.2 end@37.75948", "0.6.0"),
        ("--topology heap", "dissemination memberlist@1 cut n0-n2|n3-n24@2 end@9", "0.6.0"),
        ("--preset epidemic --topology random-regular:4", "kill n3@0 end@60", "0.7.0"),
        ("--preset epidemic --fault 'kill n3 at 1s'", "drop next n1>n2@0.5 end@60", "0.7.0"),
        ("--dissemination hub", "kill n0@2 restart n0@3 end@14", "0.9.0"),
        ("--protocol hub --rest 250ms", "batch-interval 50ms@1 kill n0@2 end@14", "0.9.0"),
        ("--protocol hub --nemesis kill", "end@14", "0.9.0"),
        (
            "--protocol hub --seed 42 --preset maelstrom-grid", "engine=4 endless kill n0@2 end@14",
            "0.9.0"
        ),
    ])
    func `a line that a release printed keeps its model`(
        options: String, commands: String, release: String
    ) throws {
        let old = try session(options, commands)
        #expect(releases(of: old) == [release] && old.replayWarning?.contains(release) == true)

        let today = try session(options, "version=\(Release.version) \(commands)")
        #expect(releases(of: today).isEmpty && today.replayWarning == nil)
        #expect(
            try old.scenarioWithCommandsAsScript().withoutLegacyModels
                == today.scenarioWithCommandsAsScript())

        let named = try session(options, "version=\(release) \(commands)")
        #expect(named.scenario == old.scenario && named.entries == old.entries)
    }

    @Test(arguments: [
        ("memberlist-lan", "kill n3@2 end@20"), ("--protocol memberlist", "kill n3@2 end@20"),
        ("--dissemination swim", "kill n3@2 end@20"),
        ("--preset memberlist-lan", "kill n3@2"), ("--preset memberlist-lan", "kill n3@2s end@20"),
        ("--preset memberlist-lan", "kill n3 at 2 end@20"),
        ("--preset memberlist-lan", "kill n3@2.0 end@20"),
        ("--preset memberlist-lan", "kill n3@2, end@20"),
        ("--preset memberlist-lan", "cut n3 n4@2 end@20"),
        ("--preset memberlist-lan", "kill 20%@2 end@20"),
        ("--preset memberlist-lan", "kill n3@2 restart@3 end@20"),
        ("--preset memberlist-lan", "drop next n1>n2@2 end@20"),
        ("--preset memberlist-lan", "engine=4 kill n3@2 end@20"),
        ("--preset memberlist-lan", "endless kill n3@2 end@20"),
        ("--preset memberlist-lan --nodes 5", "end@20"),
        ("--preset memberlist-lan --fanout 2", "end@20"),
        ("--preset memberlist-lan --time-limit 70s", "end@20"),
        ("--preset memberlist-lan --topology torus", "end@20"),
        ("--preset memberlist-lan --challenge 3c", "end@20"),
        ("--preset memberlist-lan --fault 'kill 20% at 1s'", "end@20"),
        ("", "protocol memberlist@1 end@20"), ("--preset epidemic", "engine=4 kill n3@0 end@60"),
        ("--preset epidemic --protocol rumor", "kill n3@0 end@60"),
        ("--protocol hub", "engine=4 kill n0@2 end@14"),
        ("--protocol hub", "origin=n3 kill n0@2 end@14"),
        ("--protocol hub --batch-interval 50ms --batch-clock synchronous", "kill n0@2 end@14"),
        ("--protocol hub --no-legacy-restarts", "kill n0@2 end@14"),
    ])
    func `any other line has today's models`(options: String, commands: String) throws {
        let typed = try session(options, commands)
        #expect(releases(of: typed).isEmpty && typed.replayWarning == nil)
    }

    @Test(arguments: [
        ("--protocol swim", "kill n3@2 end@20"), ("epidemic", "kill n3@0 end@60"),
        ("hub", "kill n0@2 end@14"), ("hub --legacy-restarts", "kill n0@2 end@14"),
        ("--protocol rumor --fault 'kill n12 at 0s'", "end@3"),
        ("", "engine=2 dissemination memberlist@1 end@9"),
        ("", "engine=3 dissemination memberlist@1 end@9"),
    ])
    func `a line that is printed today is never mistaken`(options: String, commands: String) throws
    {
        let typed = try session(options, commands)
        let words = try #require(typed.arguments)
        let again = try session(Array(words.dropLast(2)).shellCommand, try #require(words.last))
        #expect(again.scenario == typed.scenario && again.entries == typed.entries)
        #expect(again.replayWarning == nil)
    }

    @Test func `a line of version seven begins at the middle node even if that crashes`() throws {
        let options = "--dissemination rumor --fault 'kill n12 at 0s'"
        #expect(
            try session(options, "end@3").entries.first?.liveCommand == .broadcast(at: NodeID(12)))
        #expect(
            try session(options, "end@3s").entries.first?.liveCommand == .broadcast(at: NodeID(13)))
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
        let releases = LegacyModel.all.map(\.lastRelease)
        #expect(releases == releases.sorted() && releases.allSatisfy { $0 < .current })
    }
}
