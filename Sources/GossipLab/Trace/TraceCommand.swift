import ArgumentParser
import Engine
import Files
import Formats
import Text

/// `gossip-lab trace`: runs one scenario and writes every event.
struct TraceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trace",
        abstract: "Run one scenario and record every event.",
        usage: "gossip-lab trace [<name> ...] [<options>]",
        discussion: """
            The default format is NDJSON: the scenario, each event with its time in microseconds, \
            and a last line with the event count and the digest; see docs/reference/traces.md. \
            'gossip-lab replay' checks such a file. The other format is a log with vector clocks \
            for ShiViz, https://bestchai.bitbucket.io/shiviz/, which draws the run as a space-time \
            diagram; it is meant for small clusters and short runs.

            Ctrl-C ends the trace: what was written to stdout then ends with a whole line, and no \
            --output file is made. Exit status: 0 for a whole trace, whether or not the run is \
            valid, 2 when an option or a file is wrong or a disk is full, 70 when the program \
            failed, 130 after Ctrl-C.
            """)

    enum Format: String, CaseIterable, ExpressibleByArgument {
        case ndjson
        case shiviz
    }

    /// The number of bytes that are collected before they are written.
    private static var blockLength: Int { 1 << 16 }

    @Option(
        help: ArgumentHelp(
            "Write to this file, which appears when the trace is complete, or to a pipe. (default: -, stdout)",
            valueName: "file"))
    var output: String?

    @Option(help: "The format of the trace: lines of JSON, or a log for ShiViz.")
    var format = Format.ndjson

    @OptionGroup(title: "Scenario")
    var options: ScenarioOptions

    @OptionGroup(title: "A session of the dashboard")
    var repetition: SessionOptions

    /// The run that the options describe. `validate` builds it only once, because an option may
    /// name a pipe, which cannot be read again.
    private var request = RunRequest()
    private var scenario: Scenario { request.scenario }

    private enum CodingKeys: CodingKey {
        case output, format, options, repetition
    }

    mutating func validate() throws {
        request = try RunRequest(repetition, options)
        if format == .shiviz && scenario.nodeCount > ShiVizLog.maxNodes {
            throw ValidationError(
                "'--format shiviz' is for at most \(ShiVizLog.maxNodes) nodes: give a smaller "
                    + "'--node-count'.")
        }

        if output == "" { throw ValidationError("'--output' needs the name of a file.") }
        try checkFilesDiffer(outputs: ["--output": output])
    }

    func run() throws {
        QuickBuild.relaunchOptimized(ifLarge: [request.scenario])
        request.printWarnings()
        switch format {
        case .ndjson: try writeTrace(as: NDJSONTrace(scenario))
        case .shiviz: try writeTrace(as: ShiVizLog(scenario))
        }
    }

    /// Writes the trace to its output. The only kind of file that it overwrites is another trace.
    private func writeTrace(as encoder: some TraceEncoder) throws {
        guard let output, !DirectOutput.isStandardOutput(output) else {
            try runScenario(encodingWith: encoder, writesToTerminal: StandardOutput.isTerminal) {
                try StandardOutput.write($0)
            }
            return
        }

        do {
            var file = try OutputFile(
                path: output, mayReplaceKinds: NDJSONTrace.kinds + [ShiVizLog.kind])
            try runScenario(encodingWith: encoder, writesToTerminal: file.isTerminal) {
                try file.write($0)
            }
            try file.finish()
        } catch let failure as SystemFailure {
            var message = "'--output \(output)' cannot be written: \(failure)"
            if failure.isExternalChange { message += ": repeat the command" }
            if failure.isLackOfSpace { message += ": make room, or name a file elsewhere" }
            throw InputFailure(message + ".")
        }
    }

    /// Runs the scenario, and passes its trace to `write` in blocks of whole lines.
    private func runScenario(
        encodingWith encoder: some TraceEncoder, writesToTerminal: Bool,
        _ write: ([UInt8]) throws -> Void
    ) throws {
        var encoder = encoder
        var run = TracedRun(scenario)

        let progressLine = ProgressLine(isVisible: !writesToTerminal)
        defer { progressLine.clear() }

        // Control characters in the header are escaped for a terminal. A file keeps them, because
        // `gossip-lab replay` compares its bytes.
        let header = writesToTerminal ? encoder.header.withUnicodeEscapes : encoder.header
        var block = Array(header.utf8)

        while let entries = run.nextPiece() {
            for entry in entries {
                encoder.append(entry, to: &block)
                if block.count >= Self.blockLength {
                    try write(block)
                    block.removeAll(keepingCapacity: true)
                }
            }

            let shouldContinue = progressLine.update { run.progress.text }
            guard shouldContinue else {
                try write(block)
                throw ExitCode.interrupted
            }
        }
        try write(block + encoder.footer(of: run).utf8)

        progressLine.clear()

        request.printResultWarnings(run.scriptResult, digests: [run.digest])
        if run.scriptResult.endsEarly {
            Scenario.printWarnings(["the run \(scenario.earlyEndText(after: run.now.sinceStart))"])
        }
    }
}
