import Engine
import Foundation
import TestSupport
import Testing

@testable import Harness

/// Real programs that are asked where they are stuck. Only Linux can tell.
@Suite(
    .longTier,
    .enabled(if: FileManager.default.fileExists(atPath: "/proc/thread-self/children")))
final class StackRequestTests {
    private let folder = NSTemporaryDirectory() + "stacks-\(UUID())"
    private var logPath: String { "\(folder)/n0.log" }

    init() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    /// Runs Python behind a shell until it has printed its process ID and blocks, and returns its
    /// stacks.
    private func stacks(of code: String, options: String = "", isTraced: Bool = false) throws
        -> [ThreadStack]
    {
        try code.write(toFile: "\(folder)/node.py", atomically: false, encoding: .utf8)
        let machine = try LocalMachine(
            programCount: 1, name: "test-\(UUID())", usesVirtualTime: isTraced)
        machine.stackDumpTimeout = .seconds(300)
        let script = "python3 \(options) \"$0\"; exit"
        try machine.start(
            ["/bin/sh", "-c", script, "\(folder)/node.py"], at: 0, errorPath: logPath)
        defer {
            machine.send(.kill, to: 0)
            _ = machine.reap(at: 0, waits: true)
        }
        var buffer = [UInt8](repeating: 0, count: 100)
        while machine.wait(forOutputOf: [0], writableAt: [], atMost: .seconds(1)).isEmpty {}
        let count = try #require(machine.read(from: 0, into: &buffer))
        let id = try #require(pid_t(String(decoding: buffer[..<count], as: UTF8.self)))
        let blocked: [ThreadState.Activity?] = [.futex, .poll]
        while SystemProcess(id: id).sampleThreads().contains(where: {
            !blocked.contains($0.systemCall)
        }) {
            _ = machine.wait(forOutputOf: [], writableAt: [], atMost: .milliseconds(1))
        }
        return ThreadStack.all(in: try #require(machine.takeStacks(of: [0])[0]))
    }

    private static let deadlock = """
        import os, sys, threading
        lock = threading.Lock()
        def take():
            lock.acquire()
        take()
        print("last words", file=sys.stderr, flush=True)
        os.write(1, b"%d" % os.getpid())
        take()
        """

    @Test(arguments: [false, true])
    func pythonTellsTheLineAndTheLogKeepsTheDump(isTraced: Bool) throws {
        let stacks = try stacks(of: Self.deadlock, isTraced: isTraced)
        #expect(stacks.map(\.locations) == [["node.py:4", "node.py:8"]])
        #expect(stacks.map(\.detail) == ["`lock.acquire()`"])
        #expect(try String(contentsOfFile: logPath, encoding: .utf8).contains("line 4, in take"))
        #expect(StderrLines(endOf: logPath).lines.last == "last words")
    }

    @Test func pythonTellsWhereItsTasksWait() throws {
        let stacks = try stacks(
            of: """
                import asyncio, os
                async def main():
                    lock = asyncio.Lock()
                    async with lock:
                        os.write(1, b"%d" % os.getpid())
                        async with lock: pass
                asyncio.run(main())
                """)
        #expect(stacks.map(\.locations) == [["node.py:6"]])
        #expect(stacks.map(\.activity) == [.lock])
    }

    @Test func theKernelTellsTheCallOfAProgramThatCannotPrintStacks() throws {
        let stacks = try stacks(of: Self.deadlock, options: "-I")
        #expect(stacks == [ThreadStack(activity: .futex, name: "main")])
    }

    @Test func theHookLeavesThePathAndAnotherSitecustomizeAsTheyWere() throws {
        try "mark = 7".write(
            toFile: "\(folder)/sitecustomize.py", atomically: false, encoding: .utf8)
        let machine = try LocalMachine(programCount: 1, name: "test-\(UUID())")
        let code = """
            import _signal, sys
            assert callable(_signal.getsignal(_signal.SIGQUIT))
            assert not any(path.startswith("/proc/") for path in sys.path)
            sys.exit(sys.modules["sitecustomize"].mark)
            """
        let script = #"PYTHONPATH="${PYTHONPATH%%:*}:$0" exec python3 -c "$1""#
        try machine.start(["/bin/sh", "-c", script, folder, code], at: 0, errorPath: logPath)
        #expect(machine.reap(at: 0, waits: true) == .exited(status: 7))
    }
}
