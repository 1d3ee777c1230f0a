import Engine
import Testing
import Workloads

@testable import Harness

/// Summaries of stacks in the formats of Go 1.26, OpenJDK 17 and the hook for Python.
@Suite struct StackSummaryTests {
    private func lines(_ dumps: StackDump...) -> [[String]] {
        StackSummary.all(of: dumps.enumerated().map { ("n\($0)", $1) }).map { summary in
            let observation = summary.observation(at: .zero)
            return [observation.text] + observation.evidence
        }
    }

    private func dump(_ parts: String...) -> StackDump {
        StackDump(text: Array(parts.joined(separator: "\n\n").utf8))
    }

    // MARK: Go

    private static let goRuntime = """
        SIGQUIT: quit
        PC=0x485ae1 m=0 sigcode=0

        goroutine 1 gp=0xc0001e0 m=2 mp=0xc000808 [syscall]:
        syscall.Syscall(0x0, 0x0, 0xc046710, 0x8f0)
        \t/usr/local/go/src/syscall/syscall_linux.go:74 +0x25 fp=0xc04fb20 sp=0xc04fac0 pc=0x4a2ca5
        os.(*File).Read(0xc0c6040, {0xc046710?, 0xc04fca8?, 0x4203f4?})
        \t/usr/local/go/src/os/file.go:144 +0x4f fp=0xc04fc38 sp=0xc04fbf8 pc=0x4aa90f
        github.com/jepsen-io/maelstrom/demo/go.(*Node).Run(0xc044000)
        \t/home/me/go/pkg/mod/github.com/jepsen-io/maelstrom/demo/go@v0.0.0/node.go:64 +0x9f
        main.main()
        \t/home/me/maelstrom/main.go:57 +0x2be fp=0xc04ff48 sp=0xc04fed0 pc=0x4d969e

        goroutine 2 gp=0xc0c8780 m=nil [force gc (idle)]:
        runtime.goparkunlock(...)
        \t/usr/local/go/src/runtime/proc.go:468
        created by runtime.init.7 in goroutine 1
        \t/usr/local/go/src/runtime/proc.go:363 +0x1a
        """

    /// Returns goroutines that wait for a mutex. Before Go 1.20, their state was `semacquire`.
    private func locking(_ count: Int, state: String = "sync.Mutex.Lock, 2 minutes") -> String {
        let goroutine = """
            goroutine 35 gp=0xc084000 m=nil [\(state)]:
            internal/sync.(*Mutex).lockSlow(0xc012118)
            \t/usr/local/go/src/internal/sync/mutex.go:149 +0x15d
            sync.(*Mutex).Lock(...)
            \t/usr/local/go/src/sync/mutex.go:46
            main.(*server).add(0xc012100, {0xc012140, 0x2})
            \t/home/me/maelstrom/main.go:31 +0x85
            main.main.func3({{0xc012140, 0x2}})
            \t/home/me/maelstrom/main.go:48 +0x85
            created by github.com/jepsen-io/maelstrom/demo/go.(*Node).Run in goroutine 1
            \t/home/me/go/pkg/mod/github.com/jepsen-io/maelstrom/demo/go@v0.0.0/node.go:99 +0x4c5
            """
        return Array(repeating: goroutine, count: count).joined(separator: "\n\n")
    }

    @Test(arguments: ["sync.Mutex.Lock, 2 minutes", "semacquire"])
    func goroutinesAreGroupedByTheirFirstFrameInTheAuthorsCode(state: String) {
        let expected = [
            "in n0, 3 goroutines wait for the mutex at main.go:31, called from main.go:48",
            "1 goroutine waits for input at main.go:57",
        ]
        #expect(lines(dump(Self.goRuntime, locking(3, state: state))) == [expected])
    }

    @Test func nodesWithTheSamePictureShareASummaryAndStuckOnesComeFirst() {
        let summaries = lines(
            dump(Self.goRuntime), dump(Self.goRuntime, locking(2)), dump(Self.goRuntime, locking(5))
        )
        #expect(
            summaries.map { $0[0].prefix(50) } == [
                "in each of n1, n2, 2 to 5 goroutines wait for the ",
                "in n0, 1 goroutine waits for input at main.go:57",
            ])
    }

    @Test func aDumpWithoutItsEndGivesLowerBounds() {
        var cut = dump(
            locking(2), "goroutine 36 [sync.Mutex.Lock]:\nmain.f()\n\t/home/me/main.go:4")
        cut.isComplete = false
        let expected = "in n0, at least 2 goroutines wait for the mutex at main.go:31"
        #expect(lines(cut) == [[expected + ", called from main.go:48"]])
    }

    // MARK: Java

    private static let blockedThread = """
        "Thread-2" #15 prio=5 os_prio=0 nid=0x4f90 waiting for monitor entry  [0x00007f65c88cb000]
           java.lang.Thread.State: BLOCKED (on object monitor)
        \tat Node.lambda$main$1(Node.java:11)
        \t- waiting to lock <0x000000069ec1bcd0> (a java.lang.Object)
        \tat Node$$Lambda$2/0x00007f656c001800.run(Unknown Source)
        \tat java.lang.Thread.run(java.base@17.0.15/Thread.java:840)
        """

    private func poolThread(_ number: Int, _ state: String) -> String {
        """
        "pool-1-thread-\(number)" #12 prio=5 os_prio=0 nid=0x4f79 waiting on condition
           java.lang.Thread.State: \(state) (parking)
        \tat jdk.internal.misc.Unsafe.park(java.base@17.0.15/Native Method)
        \tat java.util.concurrent.ScheduledThreadPoolExecutor$DelayedWorkQueue.take(java.base@17.0.15/ScheduledThreadPoolExecutor.java:1170)
        """
    }

    @Test func threadsOfTheJVMCountOnceAlthoughItsReportOnDeadlocksRepeatsThem() {
        let joining = """
            "main" #1 prio=5 os_prio=0 nid=0x4f7b waiting on condition  [0x00007f65c89cb000]
               java.lang.Thread.State: WAITING (parking)
            \tat java.util.concurrent.CompletableFuture.join(java.base@17.0.15/CompletableFuture.java:2117)
            \tat Node.main(Node.java:20)

            "VM Thread" os_prio=0 cpu=4.38ms elapsed=6.30s nid=0x4f77 runnable
            """
        let text = dump(
            "Full thread dump OpenJDK 64-Bit Server VM:", joining, Self.blockedThread,
            "JNI global refs: 6, weak refs: 0", Self.blockedThread)
        let expected = [
            "in n0, 1 thread waits for the lock at Node.java:11",
            "1 thread waits at Node.java:20 (in CompletableFuture.join)",
        ]
        #expect(lines(text) == [expected])
    }

    @Test func anExecutorHasNoTaskOnlyIfNoneOfItsThreadsWaitsForOne() {
        let idle = lines(dump("Full thread dump", poolThread(1, "WAITING")))
        #expect(idle.first?.first?.contains("(pool-1-thread-1) has no scheduled task") == true)
        let leader = poolThread(2, "TIMED_WAITING")
        #expect(lines(dump("Full thread dump", poolThread(1, "WAITING"), leader)).isEmpty)
    }

    // MARK: Python, and the kernel

    @Test(arguments: [(true, "is spinning or computing"), (false, "is")])
    func theKernelTellsWhatAThreadOfPythonDoesUnlessItHasMovedOn(isSteady: Bool, verb: String) {
        var text = dump(
            """
            Python thread 71 (most recent call first):
              File "/usr/lib/python3.11/queue.py", line 108, in empty
                return not self._qsize()
              File "/home/me/node.py", line 12, in handle
                while replies.empty(): pass
            End of Python process 71.
            """)
        text.threads = [ThreadState(id: 71, activity: .spinning, isSteady: isSteady)]
        let expected = "in n0, 1 thread \(verb) at node.py:12 (`while replies.empty(): pass`)"
        #expect(lines(text) == [[expected]])
    }

    @Test func otherProgramsHaveTheirSystemCalls() {
        let threads = [
            ThreadState(id: 1, name: "main", activity: .read), ThreadState(id: 2, activity: .futex),
            ThreadState(id: 3, activity: .futex),
        ]
        let expected = [
            "in n0, 2 threads wait for a lock or for another thread, with no time-out",
            "1 thread (main) waits for input",
        ]
        #expect(lines(StackDump(threads: threads)) == [expected])
    }

    // MARK: Runs

    @Test(arguments: [true, false])
    func onlyAStuckNodeIsAskedAndItHasNotEndedByItself(isStuck: Bool) throws {
        let run = try ScriptedRun(.short(EchoWorkload())) { node in
            EchoNodes.plain(node)
            node.stacks = dump(locking(3))
            if isStuck { node.after(.seconds(1)) { node.hang() } }
        }
        let stacks = run.record.observations.filter { $0.kind == .stacks }
        #expect(stacks.map { $0.text.contains("main.go:31") } == (isStuck ? [true] : []))
        #expect(run.record.nodeExits.isEmpty)
    }
}
