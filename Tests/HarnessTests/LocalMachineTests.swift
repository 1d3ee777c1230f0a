import Engine
import Foundation
import TestSupport
import Testing

@testable import Harness

/// Real programs, each of which does one thing. Nothing here waits for time to pass.
@Suite(.longTier) struct LocalMachineTests {
    private let machine: LocalMachine

    init() throws { machine = try LocalMachine(programCount: 1, name: "test-\(UUID())") }

    /// Starts a shell with `script`, whose errors go to the file at `errorPath`.
    private func start(_ script: String, errorPath: String = "/dev/null") throws {
        try machine.start(["/bin/sh", "-c", script], at: 0, errorPath: errorPath)
    }

    /// Waits for output, and returns it.
    private func output() -> String? {
        var buffer = [UInt8](repeating: 0, count: 100)
        _ = machine.wait(forOutputOf: [0], writableAt: [], atMost: .seconds(600))
        return machine.read(from: 0, into: &buffer).map { count in
            String(decoding: buffer[..<count], as: UTF8.self)
        }
    }

    /// Kills the program and waits for its end. A dead program that nobody has waited for would
    /// keep the exit tests of other suites from noticing theirs.
    private func endProgram() {
        machine.send(.kill, to: 0)
        #expect(machine.reap(at: 0, waits: true) == .killed(signal: 9))
    }

    @Test func aProgramReadsAndPrints() throws {
        try start("cat")
        #expect(machine.write(Array("--one\n".utf8), from: 2, to: 0) == 4)
        #expect(output() == "one\n")
        var buffer: [UInt8] = [0]
        #expect(machine.read(from: 0, into: &buffer) == nil)
        endProgram()
        #expect(output() == "")
    }

    @Test func aProgramRunsUntilItEnds() throws {
        try start("read line; exit 3")
        #expect(machine.reap(at: 0, waits: false) == nil)
        _ = machine.write(Array("\n".utf8), from: 0, to: 0)
        #expect(machine.reap(at: 0, waits: true) == .exited(status: 3))
    }

    @Test func aCrashHasItsSignal() throws {
        try start("kill -SEGV $$")
        #expect(machine.reap(at: 0, waits: true) == .killed(signal: 11))
    }

    @Test func aPausedProgramCanGoOn() throws {
        try start("cat")
        machine.send(.pause, to: 0)
        _ = machine.write(Array("one\n".utf8), from: 0, to: 0)
        machine.send(.resume, to: 0)
        #expect(output() == "one\n")
        endProgram()
    }

    @Test func aProgramThatDoesNotReadHasNoRoomAtSomePoint() throws {
        try start("echo started; exec sleep 1000")
        #expect(output() == "started\n")
        let line = [UInt8](repeating: 0, count: 10_000)
        var written = 0
        while let count = machine.write(line, from: 0, to: 0), count > 0 { written += count }
        #expect(written > 0)
        #expect(machine.write(line, from: 0, to: 0) == 0)
        #expect(machine.wait(forOutputOf: [0], writableAt: [0], atMost: .zero) == [])
        endProgram()
    }

    @Test func aProgramCanCloseItsInput() throws {
        try start("exec <&-; echo closed; exec sleep 1000")
        #expect(output() == "closed\n")
        #expect(machine.write([0], from: 0, to: 0) == nil)
        endProgram()
    }

    @Test func errorsAreAddedToTheFile() throws {
        let path = NSTemporaryDirectory() + "errors-\(UUID())"
        defer { try? FileManager.default.removeItem(atPath: path) }
        for word in ["one", "two"] {
            try start("echo \(word) >&2", errorPath: path)
            #expect(machine.reap(at: 0, waits: true) == .exited(status: 0))
        }
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "one\ntwo\n")
    }

    /// Somebody at the other end of a stream would wait for the guard.
    @Test func theGuardKeepsNoStreamOpen() throws {
        var ends: [Int32] = [0, 0]
        try #require(unsafe pipe(&ends) == 0)
        defer { close(ends[0]) }
        // The machine of this test has raised the limit, if that is allowed.
        let copy = fcntl(ends[1], F_DUPFD_CLOEXEC, 5_000)
        close(ends[1])
        guard copy >= 0 else { return }
        let other = try LocalMachine(programCount: 1, name: "test-\(UUID())")
        close(copy)
        var stream = pollfd(fd: ends[0], events: Int16(POLLIN), revents: 0)
        #expect(unsafe poll(&stream, 1, 60_000) == 1)
        #expect(other.virtualTimeObstacle == nil)
    }

    @Test func aProgramThatCannotStartIsAFailure() throws {
        let failure = #expect(throws: ProgramFailure.self) {
            try machine.start(["/bin/no-such-program"], at: 0, errorPath: "/dev/null")
        }
        #expect(failure?.description.contains("it is not there") == true)
    }
}
