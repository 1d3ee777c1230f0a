import Foundation
import SystemPackage
import Testing

/// A process of a program that was built with the tests. It has an empty home folder.
final class RunningProgram {
    /// The folder of the built programs. On macOS, the tests are a bundle inside it.
    private static var products: URL {
        #if os(macOS)
            Bundle(for: RunningProgram.self).bundleURL.deletingLastPathComponent()
        #else
            Bundle.main.bundleURL
        #endif
    }

    private let process = Process()
    private let home = FileManager.default.temporaryDirectory.appending(path: "gossip-\(UUID())")
    private let channel: Channel
    /// The end of all waits. A test that passes needs about a second.
    private let deadline = ContinuousClock.now + .seconds(120)
    private var bytes: [UInt8] = []

    /// The text read from stdout and stderr so far.
    var output: String { String(decoding: bytes, as: UTF8.self) }

    /// The end of the output, with control characters escaped, for the message of a failure.
    private var tail: String { output.suffix(1_000).debugDescription }

    init(_ name: String, _ arguments: String..., on channel: Channel) throws {
        self.channel = channel
        try FileManager.default.createDirectory(at: home, withIntermediateDirectories: false)

        process.executableURL = Self.products.appending(path: name)
        process.arguments = arguments
        var environment = [
            "HOME": home.path(percentEncoded: false), "TERM": "xterm-256color", "LC_ALL": "C.UTF-8",
            // Otherwise Swift asks a question after a crash.
            "SWIFT_BACKTRACE": "enable=no",
        ]
        environment["LD_LIBRARY_PATH"] = ProcessInfo.processInfo.environment["LD_LIBRARY_PATH"]
        process.environment = environment

        let streams = FileHandle(fileDescriptor: channel.programEnd.rawValue)
        process.standardInput = streams
        process.standardOutput = streams
        process.standardError = streams
        try channel.programEnd.closeAfter { try process.run() }
    }

    deinit {
        if process.isRunning { kill(process.processIdentifier, SIGKILL) }
        try? channel.testEnd.close()
        try? FileManager.default.removeItem(at: home)
    }

    func send(_ text: String) throws {
        try channel.testEnd.writeAll(text.utf8)
    }

    /// Reads until the output contains `text`.
    func wait(for text: String) throws {
        while !output.contains(text) {
            let goal = text.debugDescription
            try #require(try readMore(awaiting: goal), "it ended without \(goal), after \(tail)")
        }
    }

    /// Reads the rest of the output, and returns the exit status.
    func waitForExit() throws -> Int32 {
        while try readMore(awaiting: "the exit") {}
        process.waitUntilExit()
        return process.terminationStatus
    }

    /// Waits for more output. Returns false at its end.
    private func readMore(awaiting goal: String) throws -> Bool {
        var request = pollfd(fd: channel.testEnd.rawValue, events: Int16(POLLIN), revents: 0)
        let milliseconds = Int32((deadline - .now) / .milliseconds(1))
        let isLate = unsafe milliseconds <= 0 || poll(&request, 1, milliseconds) == 0
        try #require(!isLate, "timed out waiting for \(goal), after \(tail)")

        // On Linux, a terminal reports its end as an error.
        var buffer = [UInt8](repeating: 0, count: 4_096)
        let count = unsafe read(request.fd, &buffer, buffer.count)
        bytes += buffer.prefix(max(count, 0))
        return count > 0
    }
}
