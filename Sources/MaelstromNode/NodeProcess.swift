import ArgumentParser
import Engine
import Files
import Maelstrom
import Platform
import SystemPackage

/// The event loop of `maelstrom-broadcast`. It runs a `BroadcastService`, which does no I/O itself,
/// on the process's standard streams, in one thread, until the input ends.
///
/// Each turn waits for input or the next timer, serves the lines that have arrived, fires the
/// timers that are due, and writes the output.
struct NodeProcess {
    /// The most bytes that one turn reads from stdin.
    private static let readSize = 256 << 10

    /// The result of one attempt to read from stdin.
    private enum Input {
        case bytes(count: Int)
        /// The read would have blocked, or a signal interrupted it.
        case nothingYet
        case end
    }

    private var service: BroadcastService
    private let introduction: [String]
    private var splitter = LineSplitter(limit: Packet.lineLimit)
    /// The end of the backoff: a pause after timers have fired, during which the node only serves
    /// input. `fireTimers` explains why.
    private var endOfBackoff = Instant.zero

    /// Creates a process whose node keeps the values of its clients in `folder`, or nowhere.
    /// Its log begins with the lines of `introduction`.
    init(settings: NodeSettings, introduction: [String], folder: DataFolder?) {
        service = BroadcastService(
            settings: settings, output: StandardStreams(), storage: folder)
        self.introduction = introduction
    }

    /// Serves requests until the end of the input.
    ///
    /// Throws if a stream, the disk or a protocol file fails. If stdin fails, the lines read before
    /// that are still served. If nobody reads the output any more, that is a normal end, and it
    /// throws `ExitCode.success`.
    mutating func run() throws {
        // With SIGPIPE ignored, a write to a closed pipe fails instead of killing the process.
        _ = signal(SIGPIPE, SIG_IGN)
        for line in introduction { service.output.report(line) }

        var buffer = [UInt8](repeating: 0, count: Self.readSize)
        while true {
            // Input comes before timers. Otherwise a node that wakes up late would send its batch
            // without the values that have arrived meanwhile.
            if FileDescriptor.standardInput.wait(for: POLLIN, atMost: millisecondsToDeadline) {
                switch try read(into: &buffer) {
                case .bytes(let count):
                    splitter.append(buffer[..<count])
                    while let line = splitter.next() { serve(line) }
                case .nothingYet:
                    continue
                case .end:
                    return try finish()
                }
            }

            fireTimers()
            try service.flush()
        }
    }

    private func read(into buffer: inout [UInt8]) throws(SystemFailure) -> Input {
        do {
            let count = try FileDescriptor.standardInput.read(into: &buffer)
            return count == 0 ? .end : .bytes(count: count)
        } catch {
            if error == .wouldBlock || error == .interrupted { return .nothingYet }
            throw SystemFailure("stdin: \(error)")
        }
    }

    private mutating func finish() throws {
        if let line = splitter.takeUnterminatedLine() { serve(line) }
        service.stop(at: now)
        try service.flush()
    }

    private mutating func serve(_ line: LineSplitter.Line) {
        switch line {
        case .whole(let bytes):
            service.receive(bytes, at: now)
        case .tooLong(let count):
            service.output.report(
                "line skipped: \(count) bytes; at most \(Packet.lineLimit) are read")
        }
    }

    // MARK: Time

    /// The time on a clock that all processes of the machine share. Nodes that gossip in
    /// synchronous rounds therefore begin each round at about the same moment.
    private var now: Instant { Instant(microseconds: MonotonicClock.microseconds) }

    /// The longest backoff. Firing timers can take arbitrarily long, if the process is suspended or
    /// its output blocks meanwhile. Without a limit, the timers would then rest just as long.
    private static let maximumBackoff = TimeSpan.seconds(5)

    /// Fires the timers that are due, unless the backoff is still running. It then starts a new
    /// backoff, which lasts as long as the firing took.
    ///
    /// If a round of gossip takes longer than the gossip interval, a timer is always due. The node
    /// would hardly get to read its input, including the acknowledgements that end its retries.
    /// With the backoff, an overloaded node gossips less often instead.
    private mutating func fireTimers() {
        let start = now
        guard start >= endOfBackoff else { return }

        service.fireTimers(at: start)
        let end = now
        endOfBackoff = end + min(end - start, Self.maximumBackoff)
    }

    /// The time until the next timer may fire, rounded up; nil if none is set.
    private var millisecondsToDeadline: Int32? {
        guard let deadline = service.nextDeadline else { return nil }
        let earliestFiring = max(deadline, endOfBackoff)
        let microseconds = max(0, (earliestFiring - now).microseconds)
        return Int32(clamping: (microseconds + 999) / 1_000)
    }
}

private struct StandardStreams: ServiceOutput {
    /// Writes all of `lines`, and waits for the other end as long as necessary.
    func write(_ lines: [UInt8]) throws {
        var written = 0
        while written < lines.count {
            do {
                written += try FileDescriptor.standardOutput.write(lines, from: written)
            } catch {
                switch error {
                case .wouldBlock, .interrupted: _ = FileDescriptor.standardOutput.wait(for: POLLOUT)
                case .brokenPipe: throw ExitCode.success
                default: throw SystemFailure("stdout: \(error)")
                }
            }
        }
    }

    func report(_ diagnostic: String) {
        StandardError.writeLine("maelstrom-broadcast: \(diagnostic)")
    }
}

extension FileDescriptor {
    /// Waits for `event`. Returns false if `milliseconds` pass or a signal arrives before that; nil
    /// means no time limit.
    fileprivate func wait(for event: Int32, atMost milliseconds: Int32? = nil) -> Bool {
        var descriptor = pollfd(fd: rawValue, events: Int16(event), revents: 0)
        return unsafe poll(&descriptor, 1, milliseconds ?? -1) > 0
    }
}
