import ArgumentParser
import Engine
import Files
import Settings

/// `gossip-lab trace`: runs one scenario and writes every event.
struct TraceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trace",
        abstract: "Run one scenario and write down every event.",
        discussion: """
            As lines of JSON: the scenario, each event with its time in microseconds, and an end \
            with the number of events and the digest of the run; docs/TRACE.md has the members. \
            'gossip-lab replay' checks such a file. Or as a log for ShiViz, \
            https://bestchai.bitbucket.io/shiviz/, which draws the run as a space-time diagram; it is \
            meant for small clusters and short runs.

            For example: gossip-lab trace --node-count 5 --time-limit 2 --format shiviz --output \
            run.log

            Ctrl-C ends the trace: what was written to stdout then ends with a whole line, and no \
            --output file is made. Exit status: 0 for a whole trace, whether or not the run is valid, 2 \
            when an option or a file is wrong or a disk is full, 70 when the program failed, 130 \
            after Ctrl-C.
            """)

    /// An output format of the trace.
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case ndjson
        case shiviz
    }

    @Option(
        help: ArgumentHelp(
            "Write to this file; it appears when the trace is complete. (default: stdout)",
            valueName: "file"))
    var output: String?

    @Option(help: "How to write: as lines of JSON, or as a log that ShiViz reads.")
    var format = Format.ndjson

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    func validate() throws {
        let scenario = try options.scenario()
        if format == .shiviz && scenario.nodeCount > ShiVizLog.mostNodes {
            throw ValidationError(
                "'--format shiviz' is for at most \(ShiVizLog.mostNodes) nodes: give a smaller "
                    + "'--node-count'.")
        }
        if output == "" { throw ValidationError("'--output' needs the name of a file.") }
        try checkFilesDiffer(
            outputs: ["--output": output],
            inputs: [scenario.network.latencyMap?.name].compactMap(\.self))
    }

    func run() throws {
        let scenario = try options.scenario()
        switch format {
        case .ndjson: try write(scenario, as: TraceLines(scenario))
        case .shiviz: try write(scenario, as: ShiVizLog(scenario))
        }
    }

    private func write(_ scenario: Scenario, as notation: some TraceNotation) throws {
        var notation = notation
        var output = try TraceOutput(path: output)
        var run = TracedRun(scenario)
        let line = ProgressLine(isVisible: self.output != nil || !StandardOutput.isTerminal)
        defer { line.clear() }
        try output.add { $0 += notation.start.utf8 }
        while let entries = run.next() {
            for entry in entries {
                try output.add { notation.append(entry, to: &$0) }
            }
            guard line.goesOn(showing: { run.progress.text }) else {
                try output.flush()
                throw ExitCode.interrupted
            }
        }
        try output.add { $0 += notation.end(of: run).utf8 }
        try output.finish()
    }
}

/// Standard output, or a file that appears under its name only when it is complete.
private struct TraceOutput: ~Copyable {
    private static let blockLength = 1 << 16

    private let path: String?
    private var file: NewFile?
    /// Bytes that have not been written yet.
    private var block: [UInt8] = []

    /// Creates the file at `path`, which may replace only another trace; nil stands for standard
    /// output.
    init(path: String?) throws {
        self.path = path
        do {
            if let path {
                file = try NewFile(path: path, inPlaceOf: [TraceLines.start, ShiVizLog.start])
            }
        } catch {
            throw InputFailure("'--output \(path ?? "")' cannot be made: \(error).")
        }
    }

    /// Adds the bytes that `append` appends.
    mutating func add(_ append: (inout [UInt8]) -> Void) throws {
        append(&block)
        if block.count >= Self.blockLength { try flush() }
    }

    /// Writes all bytes that have been added.
    mutating func flush() throws {
        guard !block.isEmpty else { return }
        if file == nil {
            try StandardOutput.write(block)
        } else {
            do {
                try file?.write(block)
            } catch {
                throw failure(error)
            }
        }
        block.removeAll(keepingCapacity: true)
    }

    /// Writes the rest, and gives the file its name.
    consuming func finish() throws {
        try flush()
        do {
            try file.take()?.finish()
        } catch {
            throw failure(error)
        }
    }

    private func failure(_ failure: SystemFailure) -> InputFailure {
        let remedy =
            failure.isInterference ? "repeat the command" : "make room, or name a file elsewhere"
        return InputFailure("'--output \(path ?? "")' cannot be written: \(failure): \(remedy).")
    }
}
