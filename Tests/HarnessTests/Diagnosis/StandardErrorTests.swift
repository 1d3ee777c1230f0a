import Engine
import JSON
import Testing
import Workloads

@testable import Harness

/// The lines of standard error that a report shows, and the words for programs that end.
@Suite struct StandardErrorTests {
    private static let traffic = (1...40).map { number in
        """
        2026/01/02 10:00:\(number) Received {c1 n0 {"type":"read","msg_id":\(number)}}
        2026/01/02 10:00:\(number) Sent {"dest":"c1","body":{"type":"error","code":11}}

        """
    }.joined()

    private static func traceback(from function: String) -> String {
        """
        Traceback (most recent call last):
          File "/home/me/node.py", line 9, in \(function)
            reply(body["echo"])
        KeyError: 'echo'

        """
    }

    /// Plays a run of echo nodes that print `text` after a second, and then do `next`.
    private func run(
        printing text: String, nodeCount: Int = 1, then next: @escaping (ScriptedNode) -> Void
    ) throws -> ScriptedRun {
        try ScriptedRun(.short(EchoWorkload(), nodeCount: nodeCount)) { node in
            EchoNodes.plain(node)
            node.after(.seconds(1)) {
                node.printError(text)
                next(node)
            }
        }
    }

    private func shown(in run: ScriptedRun) -> [[String]] {
        run.record.observations.filter { $0.kind == .standardError }.map { [$0.text] + $0.evidence }
    }

    // MARK: Observations

    @Test func theLastLineOfEndedNodesIsShownOnceAndWithoutTheirMessageLogs() throws {
        let line = #"2026/01/02 10:00:41 nothing takes {"body":{"type":"echo_ok"}}"#
        let run = try run(printing: Self.traffic + line + "\n", nodeCount: 3) { $0.exit(1) }
        #expect(shown(in: run) == [["n0 (and similarly n1, n2) printed to standard error", line]])
    }

    @Test func anErrorOfSeveralLinesIsShownAlthoughMessagesFollowIt() throws {
        let error = "lib: Error in handler\n*: contract violation\n  expected: number?\n"
        let run = try run(printing: error + Self.traffic) { $0.hang() }
        let report =
            (run.record.mistakesToReport.flatMap(\.shownEvidence) + shown(in: run).joined())
        for line in error.split(separator: "\n") {
            #expect(report.count { $0.contains(line) } == 1, "\(report)")
        }
        #expect(report.count { $0.contains("10:00") } == 1, "\(report)")
    }

    @Test(arguments: [true, false])
    func aWarningOfANodeThatAnswersIsShownOnlyIfTheRunFails(isWrong: Bool) throws {
        let warning = "/home/me/node.py:37: RuntimeWarning: coroutine 'send' was never awaited"
        let hint = "RuntimeWarning: Enable tracemalloc to get the object allocation traceback"
        let text = "listening\n\(warning)\n  send(peer)\n\(hint)\n\(Self.traffic)"
        let run = try run(printing: text, nodeCount: 2) { node in
            if isWrong { node.changeReplies { reply, _ in reply["echo"] = "other" } }
        }
        let expected = ["n0 (and similarly n1) printed to standard error", warning, "  send(peer)"]
        #expect(shown(in: run) == (isWrong ? [expected] : []))
    }

    @Test func anErrorThatTheVerdictQuotesIsNotRepeated() throws {
        let run = try run(printing: Self.traffic + Self.traceback(from: "<module>")) { $0.exit(1) }
        #expect(run.verdict.hasSuffix("n0 ended with KeyError: 'echo' (line 9 of node.py)"))
        #expect(shown(in: run).isEmpty)
    }

    @Test func anEarlierErrorIsShownWithItsPlace() throws {
        let run = try run(printing: Self.traceback(from: "handle") + "a\nb\n") { $0.exit(1) }
        let place = #"  File "/home/me/node.py", line 9, in handle"#
        #expect(shown(in: run).first?.dropFirst() == [place, "KeyError: 'echo'", "a", "b"])
    }

    // MARK: Ends

    private static let goPanic = "panic: bad\n\ngoroutine 7 [running]:\n"
    private static let goFrame = "main.main()\n\t/home/me/main.go:12 +0x1d\n"
    private static let rustPanic = "thread 'main' panicked at src/main.rs:14:30:\nno value\n"
    private static let javaError = "java.lang.IllegalStateException\n\tat Node.main(Node.java:18)\n"
    private static let nodeError = "TypeError: bad\n    at f (/home/me/node.js:20:7)\n"

    /// Uncaught errors, each followed by a near miss: the text, the end, and the finding.
    private static let ends: [(String, Termination, String)] = [
        (traceback(from: "<module>"), .exited(status: 1), "ended with KeyError"),
        (traceback(from: "handle"), .exited(status: 1), "ended with status 1 after it printed Key"),
        (
            traceback(from: "<module>") + "retrying\ngiving up\n", .exited(status: 1),
            "ended with status 1."
        ),
        (
            traceback(from: "<module>"), .killed(signal: 11),
            "was ended by signal 11, a memory error."
        ),
        (goPanic + goFrame, .exited(status: 2), "ended with panic: bad (line 12 of main.go)."),
        (
            goPanic + "runtime/debug.Stack()\n\t/usr/local/go/src/runtime/debug/stack.go:26\n"
                + goFrame,
            .exited(status: 1), "ended with status 1 after it printed panic: bad"
        ),
        (rustPanic, .exited(status: 101), "ended with panic: no value (line 14 of main.rs)."),
        (rustPanic, .exited(status: 0), "ended with status 0."),
        (
            "Exception in thread \"main\" " + javaError, .exited(status: 1),
            "ended with java.lang.Ill"
        ),
        (javaError, .exited(status: 1), "ended with status 1 after it printed java.lang.Ill"),
        (
            nodeError + "\nNode.js v20.11.0\n", .exited(status: 1),
            "ended with TypeError: bad (line 20"
        ),
        (nodeError, .exited(status: 1), "ended with status 1 after it printed TypeError"),
        (
            "terminate called without an active exception\n", .killed(signal: 6),
            "ended with terminate"
        ),
        (#"Received {"type":"error"}"# + "\n", .exited(status: 1), "ended with status 1."),
    ]

    @Test(arguments: ends.indices)
    func aProgramEndsWithAnErrorOnlyIfNothingHasCaughtIt(index: Int) throws {
        let (text, end, finding) = Self.ends[index]
        let run = try run(printing: text) { node in
            switch end {
            case .exited(let status): node.exit(status)
            case .killed(let signal): node.crash(signal: signal)
            }
        }
        #expect(
            run.record.mistakesToReport.first?.sentence.hasPrefix("n0 \(finding)") == true,
            "\(run.verdict)")
    }

    @Test(arguments: [("Error: unknown message hello_ok", true), ("Error: bad hello_ok", false)])
    func repliesAreExplainedOnlyToANodeThatDoesNotKnowThem(error: String, isExplained: Bool) throws
    {
        let run = try run(printing: "", nodeCount: 2) { node in
            node.on("hello") { node.reply(to: $0) }
            node.ask(node.others[0], ["type": "hello"]) { _ in
                node.printError(error)
                node.exit(1)
            }
        }
        #expect(run.explanations.contains(error))
        #expect(run.explanations.contains("handle hello_ok, or ignore it") == isExplained)
    }

    @Test(arguments: [
        ("python3: can't open file '/tmp/a.py': [Errno 2] No such file or directory", true),
        ("./start.sh: 2: ./node: not found", true), ("./start.sh: 2: jq: not found", false),
    ])
    func aMissingFileAtTheStartBringsUpTheWorkingDirectory(line: String, isNamed: Bool) throws {
        let run = try ScriptedRun(.short(EchoWorkload())) { node in
            node.printError(line)
            node.exit(2)
        }
        #expect(run.explanations.contains("nodes run in /tmp") == isNamed)
    }

    // MARK: Threads

    private static let bootstrap = """
        Traceback (most recent call last):
          File "/usr/lib/python3.11/threading.py", line 1038, in _bootstrap_inner
            self.run()
        queue.Empty

        """

    /// Reports of runtimes, each followed by a near miss: the text, and the finding.
    private static let threads: [(String, String?)] = [
        (
            "Exception in thread Thread-1 (f):\n" + bootstrap,
            "without a thread, which ended with queue."
        ),
        ("Exception in thread worker:\n" + traceback(from: "work"), nil),
        ("Exception in thread \"timer\" " + javaError, "without a thread, which ended with java."),
        ("Exception in thread pool, retrying: " + javaError, nil),
        (
            "Task exception was never retrieved\nfuture: <Task finished>\n" + traceback(from: "f"),
            "without a task, which ended with KeyError"
        ),
        (traceback(from: "f"), nil),
        (rustPanic, "after a panic: no value"),
        ("recovered: handler panicked at 10:00\n", nil),
    ]

    @Test(arguments: threads.indices)
    func onlyARuntimeProvesAnUncaughtError(index: Int) throws {
        let (text, finding) = Self.threads[index]
        let run = try run(printing: text) { _ in }
        #expect(run.outcome.isPassed == (finding == nil))
        #expect(run.explanations.contains("n0 runs on \(finding ?? "")") == (finding != nil))
    }

    @Test func aRestartedNodeIsNotBlamedForTheLogOfItsPredecessor() throws {
        var startCount = 0
        let run = try ScriptedRun(
            .short(EchoWorkload()),
            intervene: { run, _ in
                if run.now > .zero + .seconds(2), startCount == 1 {
                    run.processRun.apply(.restart(NodeID(0)))
                }
            }
        ) { node in
            startCount += 1
            EchoNodes.plain(node)
            guard startCount == 1 else { return }
            node.printError(Self.rustPanic)
            node.after(.seconds(1)) { node.exit(101) }
        }
        #expect(startCount == 2)
        #expect(run.record.mistakes.map(\.kind) == [.ended])
    }
}
