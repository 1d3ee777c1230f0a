import Checkers
import Maelstrom
import Testing

/// The counterexamples that prove an anomaly, as people read them.
@Suite struct CounterexampleTests {
    static func history(_ entries: String) throws -> RecordedHistory {
        try RecordedHistory(json: Array(#"{"history":[\#(entries)]}"#.utf8)[...])
    }

    static func counterexample(_ entries: String, _ checker: some HistoryChecker) throws -> [String]
    {
        let findings = VerdictTests.findings(on: try history(entries), checker)
        guard let anomaly = findings.worstForbiddenAnomaly else { return [] }
        return [anomaly.summary]
            + anomaly.evidence.map { "\($0.moment.text) \($0.process) \($0.text)" }
    }

    @Test func twoMessagesWithOneOffset() throws {
        let lines = try Self.counterexample(
            #"""
            [0,"invoke","send",[["send","7",3]]],[4,"invoke","send",[["send","7",8]]],
            [0,"ok","send",[["send","7",[12,3]]]],[4,"ok","send",[["send","7",[12,8]]]]
            """#, KafkaChecker())
        #expect(
            lines == [
                "two messages got the same offset: key 7, offset 12",
                "0.020 s 0 sent 3, and got offset 12", "0.030 s 4 sent 8, and got offset 12",
            ])
    }

    @Test func aMessageOfAnotherKey() throws {
        let lines = try Self.counterexample(
            #"""
            [0,"invoke","send",[["send","7",3]]],[0,"ok","send",[["send","7",[12,3]]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",{"7":[[12,8]]}]]]
            """#, KafkaChecker())
        #expect(
            lines == [
                "a poll of key 7 shows 8, a message that nobody sent",
                "0.010 s 0 sent 3, and got offset 12", "0.030 s 1 polled 8 at offset 12",
            ])
    }

    @Test(arguments: [
        (#"{"8":[[0,3]]}"#, "Polls may only return what was sent to their key."),
        (#"{"7":[[0,"3"]]}"#, "Return each message unchanged: a number must stay a number."),
    ])
    func `A change of type is suspected only within one key`(poll: String, advice: String) throws {
        let entries = #"""
            [0,"invoke","send",[["send","7",3]]],[0,"ok","send",[["send","7",[0,3]]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",\#(poll)]]]
            """#
        let findings = VerdictTests.findings(on: try Self.history(entries), KafkaChecker())
        #expect(findings.anomalies.first?.advice == advice)
    }

    @Test func `The advice on interleaved sends says that they are allowed`() throws {
        let entries = #"""
            [0,"invoke","txn",[["send","7",1],["send","7",3]]],
            [1,"invoke","send",[["send","7",2]]],[1,"ok","send",[["send","7",[1,2]]]],
            [0,"ok","txn",[["send","7",[0,1]],["send","7",[2,3]]]]
            """#
        let findings = VerdictTests.findings(on: try Self.history(entries), KafkaChecker())
        let anomaly = try #require(findings.anomalies.first { $0.type == "int-send-skip" })
        #expect(anomaly.advice == "Other sends may come between those of one transaction.")
    }

    /// Two messages also share an offset, but that matters less.
    @Test func pollsThatNeverShowAnything() throws {
        let lines = try Self.counterexample(
            #"""
            [0,"invoke","send",[["send","7",3]]],[0,"ok","send",[["send","7",[12,3]]]],
            [1,"invoke","send",[["send","7",4]]],[1,"ok","send",[["send","7",[12,4]]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",{}]]]
            """#, KafkaChecker())
        #expect(lines.first == "a message was never polled: key 7, message 3")
    }

    @Test func aStaleRead() throws {
        let lines = try Self.counterexample(
            #"""
            [0,"invoke","write",[5,1]],[0,"ok","write",[5,1]],[1,"invoke","read",[5,null]],
            [1,"ok","read",[5,1]],[0,"invoke","write",[5,2]],[0,"ok","write",[5,2]],
            [1,"invoke","read",[5,null]],[1,"ok","read",[5,1]]
            """#, RegisterChecker())
        #expect(
            lines == [
                "a read of key 5 returned 1, a stale or future value",
                "0.050 s 0 write 2 (invoked at 0.040 s)",
                "0.070 s 1 read 1 (invoked at 0.060 s)",
            ])
    }

    @Test func aCycleOfTransactions() throws {
        let models = [try #require(ConsistencyModel(named: "serializable"))]
        let lines = try Self.counterexample(
            #"""
            [1,"invoke","txn",[["r",1,null],["w",2,1]]],[2,"invoke","txn",[["r",2,null],["w",1,1]]],
            [1,"ok","txn",[["r",1,null],["w",2,1]]],[2,"ok","txn",[["r",2,null],["w",1,1]]]
            """#, TransactionChecker(.registers, models: models))
        #expect(
            lines == [
                "transactions missed each other's writes",
                "0.020 s 1 read key 1 without 1, which process 2 wrote",
                "0.030 s 2 read key 2 without 1, which process 1 wrote",
            ])
    }

    static func notes(_ entries: String) throws -> [String] {
        let models = [try #require(ConsistencyModel(named: "read-uncommitted"))]
        let checker = TransactionChecker(.registers, models: models)
        let findings = VerdictTests.findings(on: try history(entries), checker)
        #expect(findings.validity == .valid)
        return findings.notes
    }

    @Test func mistakesThatMaelstromAcceptsAreNoted() throws {
        let mixed = try Self.notes(
            #"""
            [0,"invoke","txn",[["w",1,1],["w",2,1]]],[1,"invoke","txn",[["w",1,2],["w",2,2]]],
            [0,"ok","txn",[["w",1,1],["w",2,1]]],[1,"ok","txn",[["w",1,2],["w",2,2]]],
            [2,"invoke","txn",[["r",1,null],["r",2,null]]],[2,"ok","txn",[["r",1,1],["r",2,2]]]
            """#)
        #expect(mixed.count == 1)
        #expect(mixed.first?.contains("(G0)") ?? false)
        let echo = try Self.notes(
            #"""
            [0,"invoke","txn",[["w",1,1],["r",1,null]]],[0,"ok","txn",[["w",1,1],["r",1,null]]],
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[["r",1,null]]]
            """#)
        #expect(echo.first?.hasPrefix("All reads returned null") ?? false)
        let changed = try Self.notes(
            #"""
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[["r",1,null]]],
            [0,"invoke","txn",[["w",1,1],["r",1,null]]],[0,"ok","txn",[["w",1,1]]],
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[["r",1,9]]]
            """#)
        #expect(changed.count == 2)
        #expect(changed.first?.hasPrefix("1 reply has other steps") ?? false)
        #expect(changed.last?.hasPrefix("1 read returned a value that nobody wrote") ?? false)
        let zero = try Self.notes(
            #"""
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[["r",1,0]]],
            [0,"invoke","txn",[["w",1,1],["r",1,null]]],[0,"ok","txn",[["w",1,1],["r",1,1]]],
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[["r",1,1]]]
            """#)
        #expect(zero.first?.contains("The value of a missing key is null.") ?? false)
    }

    /// Two nodes apply the transactions of both, each in its own order.
    @Test func copiesThatDifferAreNoMixedWrites() throws {
        let notes = try Self.notes(
            #"""
            [0,"invoke","txn",[["w",1,1],["w",2,1]]],[1,"invoke","txn",[["w",1,2],["w",2,2]]],
            [0,"ok","txn",[["w",1,1],["w",2,1]]],[1,"ok","txn",[["w",1,2],["w",2,2]]],
            [0,"invoke","txn",[["r",1,null],["r",2,null]]],[0,"ok","txn",[["r",1,2],["r",2,2]]],
            [1,"invoke","txn",[["r",1,null],["r",2,null]]],[1,"ok","txn",[["r",1,1],["r",2,1]]],
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[["r",1,2]]]
            """#)
        #expect(notes.isEmpty)
    }

    @Test(
        arguments: [
            (
                #"[0,"invoke","txn",[["w",1,1]]],[0,"info","txn",[["w",1,1]]]"#,
                "no transaction succeeded"
            ),
            (
                #"""
                [0,"invoke","txn",[["w",1,1]]],[0,"ok","txn",[["w",1,1]]],
                [0,"invoke","txn",[["w",1,2]]],[0,"ok","txn",[["w",1,1]]]
                """#, #"a reply changed a write: [["w",1,1]] for [["w",1,2]]"#
            ),
        ])
    func thereIsNothingToJudge(entries: String, reason: String) throws {
        let models = [try #require(ConsistencyModel(named: "read-committed"))]
        let findings = VerdictTests.findings(
            on: try Self.history(entries), TransactionChecker(.registers, models: models))
        #expect(findings.validity != .valid)
        #expect(findings.reason.contains(reason))
    }

    /// A message is sent, and then polled by process 1, but not by process 2.
    private static func polls(for seconds: Int) -> String {
        let start = #"""
            [0,"invoke","send",[["send","7",1]],0],[0,"ok","send",[["send","7",[0,1]]],1],
            [1,"invoke","assign",["7"],2],[1,"ok","assign",["7"],3],
            [2,"invoke","assign",["7"],4],[2,"ok","assign",["7"],5],
            [1,"invoke","poll",[["poll"]],6],[1,"ok","poll",[["poll",{"7":[[0,1]]}]],7]
            """#
        let polls = (0...10).map { number in
            let time = 10 + number * seconds * 100
            return #"[2,"invoke","poll",[["poll"]],\#(time)],"#
                + #"[2,"ok","poll",[["poll",{}]],\#(time + 1)]"#
        }
        return ([start] + polls).joined(separator: ",")
    }

    @Test func aStarvedClientIsNoted() throws {
        let findings = try [4, 5].map { seconds in
            VerdictTests.findings(on: try Self.history(Self.polls(for: seconds)), KafkaChecker())
        }
        #expect(findings.allSatisfy { $0.validity == .valid })
        #expect(findings[0].notes.isEmpty, "Replication may be slow.")
        #expect(
            findings[1].notes.first?.hasPrefix("In 11 polls of keys with messages, process 2 never")
                ?? false)
    }

    @Test func emptyPollsOfAClientAreOneLine() throws {
        var checker = KafkaChecker()
        let entries = #"""
            [0,"invoke","send",[["send","7",1]]],[0,"ok","send",[["send","7",[0,1]]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",{"7":[]}]]],
            [2,"invoke","poll",[["poll"]]],[2,"ok","poll",[["poll",{"7":[]}]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",{"7":[]}]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",{"7":[[0,1]]}]]],
            [1,"invoke","poll",[["poll"]]],[1,"ok","poll",[["poll",{"7":[]}]]]
            """#
        for operation in try Self.history(entries).operations { checker.add(operation) }
        #expect(
            checker.keyHistory(ofKey: "7")?.map { "\($0.process) \($0.text)" } == [
                "0 sent 1, and got offset 0", "1 polled nothing, 2 times", "2 polled nothing",
                "1 polled {0: 1}", "1 polled nothing",
            ])
    }

    @Test func repliesNeedNotHaveTheStepsOfTheirRequests() throws {
        let entries = #"""
            [0,"invoke","txn",[["w",1,1]]],[0,"ok","txn",[]],
            [0,"invoke","txn",[["r",1,null]]],[0,"ok","txn",[]]
            """#
        let models = [try #require(ConsistencyModel(named: "strict-serializable"))]
        let findings = VerdictTests.findings(
            on: try Self.history(entries), TransactionChecker(.registers, models: models))
        #expect(findings.validity == .valid)
        #expect(findings.notes.first?.hasPrefix("2 replies have other steps") ?? false)
    }

    @Test func keysOfTwoTypesCannotBeJudged() throws {
        let entries = #"[0,"invoke","txn",[["w",1,1]]],[0,"ok","txn",[["w","1",1]]]"#
        let models = [try #require(ConsistencyModel(named: "strict-serializable"))]
        let findings = VerdictTests.findings(
            on: try Self.history(entries), TransactionChecker(.registers, models: models))
        #expect(findings.validity == .unknown)
    }

    @Test func aReadOfNullIsNotedAfterAWrite() throws {
        let entries = #"""
            [0,"invoke","write",[5,1]],["nemesis","info","start",null],[0,"ok","write",[5,1]],
            [1,"invoke","read",[5,null]],[1,"ok","read",[5,null]]
            """#
        let findings = VerdictTests.findings(on: try Self.history(entries), RegisterChecker())
        #expect(findings.validity == .valid)
        #expect(findings.notes.first?.hasPrefix("Reads of null after a successful write") ?? false)
    }

    /// The write has no reply, so only the reads show when it took effect.
    @Test(arguments: [("1", "null", false), ("null", "1", true), ("null", "null", true)])
    func aStaleReadOfNullIsNotCalledLinearizable(first: String, second: String, isRight: Bool)
        throws
    {
        let entries = """
            [0,"invoke","write",[5,1]],[1,"invoke","read",[5,null]],[1,"ok","read",[5,\(first)]],
            [1,"invoke","read",[5,null]],[1,"ok","read",[5,\(second)]]
            """
        let findings = VerdictTests.findings(on: try Self.history(entries), RegisterChecker())
        #expect(findings.validity == .valid)
        #expect(findings.reason.contains("linearizable") == isRight)
        #expect((findings.defect == nil) == isRight)
    }

    @Test func aValueBeforeAnyWriteIsTheFirstOne() throws {
        let entries = #"""
            [0,"invoke","read",null],[0,"ok","read",0],[1,"invoke","cas",[0,3]],
            [1,"ok","cas",[0,3]],[0,"invoke","read",null],[0,"ok","read",3]
            """#
        let history = try Self.history(entries)
        let lines = try Self.counterexample(entries, RegisterChecker())
        #expect(lines.first == "a read returned 0 before any write")
        let checker = RegisterChecker(initialValue: .known(0))
        #expect(VerdictTests.findings(on: history, checker).validity == .valid)
        var other = RegisterChecker()
        for operation in history.operations { other.add(operation) }
        #expect(other.initialValueAdvice == "If registers begin with 0, add '--initial-value 0'.")
    }

    /// It shows a value that nobody wrote, too, but that is no news about a key without one.
    @Test func aCasOfAMissingKeyMustFail() throws {
        let entries = #"[0,"invoke","cas",[7,[1,2]]],[0,"ok","cas",[7,[1,2]]]"#
        let lines = try Self.counterexample(entries, RegisterChecker())
        #expect(lines.first == "a cas of key 7 succeeded that should have failed")
    }

    @Test func eachKeyMayHaveAFirstValueOfItsOwn() throws {
        let entries = #"""
            [0,"invoke","read",["a",null]],[0,"ok","read",["a",4]],
            [0,"invoke","cas",["b",5,6]],[0,"ok","cas",["b",5,6]],
            [0,"invoke","read",["b",null]],[0,"ok","read",["b",6]]
            """#
        let history = try Self.history(entries)
        let findings = VerdictTests.findings(on: history, RegisterChecker())
        #expect(findings.results["failures"] == ["a", "b"])
        let any = VerdictTests.findings(on: history, RegisterChecker(initialValue: .any))
        #expect(any.validity == .valid)
    }

    @Test func theOrderOfAClientEndsWithATimeout() throws {
        let entries = #"""
            [0,"invoke","txn",[["append",1,11]]],[0,"ok","txn",[["append",1,11]]],
            [0,"invoke","txn",[["append",2,21]]],[1,"invoke","txn",[["r",2,null],["r",1,null]]],
            [1,"ok","txn",[["r",2,[21]],["r",1,[]]]],[0,"info","txn",[["append",2,21]]],
            [1,"invoke","txn",[["r",1,null]]],[1,"ok","txn",[["r",1,[11]]]]
            """#
        let models = [try #require(ConsistencyModel(named: "strong-session-serializable"))]
        let findings = VerdictTests.findings(
            on: try Self.history(entries), TransactionChecker(.lists, models: models))
        #expect(findings.validity == .valid)
    }

    @Test func theHistoryOfAKey() throws {
        var checker = RegisterChecker()
        let entries =
            #"[0,"invoke","write",[5,1]],[1,"invoke","cas",["x",[1,2]]],[0,"info","write",[5,1]]"#
        for operation in try Self.history(entries).operations { checker.add(operation) }
        #expect(
            checker.keyHistory(ofKey: "5")?.map(\.text)
                == ["write 1 (invoked at 0.000 s, outcome unknown)"])
        #expect(checker.keyHistory(ofKey: "x")?.count == 1)
        #expect(checker.keyHistory(ofKey: "6") == nil)
    }
}
