import Engine
import Maelstrom

/// A program that runs as a node, with its input and output.
///
/// I/O never blocks: input that the program has not read is queued, up to a limit.
///
///     write ─▶ queue ─▶ flush ─▶ program ─▶ read ─▶ PrintedLines ─▶ nextLine
final class RunningProgram {
    static let maxQueuedByteCount = 64 << 20

    private let machine: any Machine
    private let nodeIndex: Int
    /// The lines of input. Those before `nextLineIndex` are written, and are removed in batches.
    private var queue: [[UInt8]] = []
    private var nextLineIndex = 0
    /// The number of bytes written of the line at `nextLineIndex`.
    private var offsetInLine = 0
    private(set) var queuedByteCount = 0
    private(set) var writtenByteCount = 0
    private var printed = PrintedLines()
    /// Nil while the program runs.
    private(set) var termination: Termination?
    /// True until the owner sets it to false, to ignore the program's further output.
    var wantsOutput = true
    private(set) var hasClosedOutput = false
    /// True if the program was killed, perhaps in the middle of a line.
    private var isKilled = false
    private(set) var hasPrinted = false
    /// The offset at which this program's standard error begins in its file. A restarted node
    /// appends to the file of its previous program.
    let stderrStartOffset: Int64

    init(
        _ command: [String], on machine: any Machine, at nodeIndex: Int, errorPath: String
    ) throws(ProgramFailure) {
        stderrStartOffset = NodeLogs.length(of: errorPath)
        try machine.start(command, at: nodeIndex, errorPath: errorPath)
        self.machine = machine
        self.nodeIndex = nodeIndex
    }

    // MARK: Signals

    func send(_ signal: ProgramSignal) {
        guard termination == nil else { return }
        if signal == .kill { isKilled = true }
        machine.send(signal, to: nodeIndex)
    }

    /// Checks whether the program has terminated and, if so, kills its remaining children. Blocks
    /// until it terminates if `waits` is true.
    func checkTermination(waits: Bool = false) {
        if termination == nil { termination = machine.reap(at: nodeIndex, waits: waits) }
    }

    // MARK: Input

    /// Queues a line of input, or drops it if the queue is full or the program has ended.
    func write(_ line: [UInt8]) {
        guard termination == nil, queuedByteCount < Self.maxQueuedByteCount else { return }
        queue.append(line)
        queuedByteCount += line.count
    }

    /// Writes as much as the pipe takes. Each line has its own write, because some programs treat
    /// each read as one line.
    func flush() {
        while nextLineIndex < queue.count {
            let line = queue[nextLineIndex]
            guard let count = machine.write(line, from: offsetInLine, to: nodeIndex) else {
                // The program has closed its input, so it will never read again.
                discardInput()
                return
            }
            offsetInLine += count
            queuedByteCount -= count
            writtenByteCount += count

            let isPipeFull = offsetInLine != line.count
            if isPipeFull { break }
            offsetInLine = 0
            nextLineIndex += 1
        }
        removeWrittenLines()
    }

    private func discardInput() {
        queue.removeAll()
        nextLineIndex = 0
        offsetInLine = 0
        queuedByteCount = 0
    }

    /// Removes the written lines from the queue. That moves all remaining lines, so it is done only
    /// if none remain, or if the written lines are many and outnumber them.
    private func removeWrittenLines() {
        let writtenLineCount = nextLineIndex
        if writtenLineCount == queue.count {
            queue.removeAll(keepingCapacity: true)
            nextLineIndex = 0
        } else if writtenLineCount > max(1_000, queue.count / 2) {
            queue.removeSubrange(..<nextLineIndex)
            nextLineIndex = 0
        }
    }

    var hasUnreadInput: Bool { queuedByteCount > 0 || machine.hasUnreadInput(nodeIndex) }

    var hasQueuedInput: Bool { queuedByteCount > 0 && termination == nil }

    // MARK: Output

    /// Reads what the program has printed, at most a buffer full. Returns false if there was
    /// nothing.
    func read(into buffer: inout [UInt8]) -> Bool {
        guard let count = machine.read(from: nodeIndex, into: &buffer) else { return false }
        guard count > 0 else {
            hasClosedOutput = true
            return false
        }
        printed.append(buffer[..<count])
        hasPrinted = true
        return true
    }

    /// Returns the next complete line, if any. At the end of the output, the remainder counts as a
    /// line, unless the program was killed.
    func nextLine() -> PrintedLines.Line? { printed.next(atEnd: hasClosedOutput && !isKilled) }

    /// The start of the line of output whose line break has not arrived yet.
    var unfinishedLine: ArraySlice<UInt8> { printed.unfinishedLine.prefix(1_000) }

    /// The length of the whole unfinished line so far, in bytes.
    var unfinishedLength: Int { printed.unfinishedLength }

    var isReadable: Bool { wantsOutput && !hasClosedOutput }
}
