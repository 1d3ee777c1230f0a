import ArgumentParser
import Engine
import Files
import Formats

/// `gossip-lab sweep`: runs every combination of options with many seeds, and compares them.
struct SweepCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sweep",
        abstract: "Run every combination of options with many seeds and compare them.",
        usage: "gossip-lab sweep [<options>] [<scenario options>]",
        discussion: helpText)

    /// An output format of the result.
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text
        case ndjson
        case csv
    }

    @Option(
        runs: """
            The number of runs of each combination, from --seed on. (default: 10; 3 with \
            --value-interval and 1000 nodes or more)
            """)
    var seeds: Int?

    @Option(
        help: ArgumentHelp(
            """
            Collect the runs in a file whose name ends in .ndjson, for lines of JSON, which a \
            later sweep continues, or .csv, for a new table.
            """, valueName: "file"))
    var output: String?

    @Option(
        "The number of runs at a time, at most one per core. (default: one per core)",
        in: 1...1_024)
    var parallel: Int?

    @Option(help: ArgumentHelp("Draw the chart into this file.", valueName: "file"))
    var svg: String?

    @OptionGroup var axes: ComparisonOptions

    var goals: [Goal] { axes.goals }

    @Option(name: .customLong("do"), help: .commandsForEveryRun)
    var commands: String?

    @Option(
        help: """
            The output: the summary, or each run as a line of JSON or CSV. (default: ndjson without \
            --output if stdout is not a terminal, else text)
            """)
    var format: Format?

    @Flag(help: "Print a command for each run that is not in --output yet, instead of running it.")
    var listJobs = false

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp(
            "Options of a scenario, each with a list (grid,heap) or a range with its step (0ms..500ms/50ms).",
            valueName: "scenario options"))
    var arguments: [String] = []

    /// The runs that the scenario options describe; nil before they are validated.
    private var plan: SweepPlan?

    private enum CodingKeys: String, CodingKey {
        case seeds, output, parallel, svg, axes, commands, format, listJobs, arguments
    }

    mutating func validate() throws {
        let outputFormat = try output.map(SweepFile.Format.init(ofFileAt:))
        if listJobs {
            if let output, outputFormat == .csv {
                throw ValidationError(
                    "'--list-jobs' prints commands whose lines belong in an .ndjson file, not "
                        + "in '\(output)'.")
            }
            let others = [
                ("svg", svg != nil), ("parallel", parallel != nil), ("format", format != nil),
                ("x-axis", axes.xAxis != nil), ("y-axis", axes.yAxis != nil),
            ]
            if let other = others.first(where: { $0.1 }) {
                throw ValidationError("'--list-jobs' runs nothing: leave '--\(other.0)' out.")
            }
        }
        if let output, let format, format != .text {
            throw ValidationError(
                "'--format \(format)' prints the lines that '--output \(output)' keeps: leave one out."
            )
        }
        let plan = try SweepPlan(arguments: arguments, seedCount: seeds, commands: commands)
        try checkFilesDiffer(
            outputs: ["--output": output, "--svg": svg],
            inputs: Set(plan.combinations.compactMap(\.network.latencyMap?.name)).sorted())
        self.plan = plan
    }

    func run() throws {
        guard let plan else { throw ExitCode.internalError }
        Scenario.announce(plan.warnings)
        try listJobs ? list(plan) : sweep(plan)
    }

    /// Prints a command for each run of `plan` that is not in the output file yet.
    private func list(_ plan: SweepPlan) throws {
        var file: SweepFile?
        if let output, LineFile.exists(at: output) {
            file = try SweepFile(path: output, plan: plan, for: .reading)
        }
        for (index, run) in (file?.plan ?? plan).runs.enumerated()
        where file?.outcomes[index] == nil {
            let hasMore = run.detectsFailures || run.network.latencyMap != nil || run.script != nil
            try StandardOutput.writeData(
                run.command(beside: ["--format", "ndjson"] + (hasMore ? ["--as-sweep"] : [])))
        }
    }
}

extension SweepCommand {
    /// The part of the help that explains lists, files and examples.
    static let helpText = """
        Any option of a scenario may be a list or a range; every combination is run.

          --topology grid,heap,tree4        a list
          --batch-interval 0ms..500ms/50ms  a range and its step, ends included
          --d 4..12                         whole numbers need no step
          --loss 0,0.01..0.05/0.02          a list with a range in it
          --seed 1,5,9                      seeds one by one, in place of --runs
          --gossip-relay --no-gossip-relay  a flag both ways
          --nemesis 'none;partition,kill'   here values have commas, so that
          --latency-map 'near.map;far.map'  semicolons separate them
          --fault 'none;kill n12 at 5s'     without a fault, and with it

        Each --fault is a list of its own, and two of them are combined. Options that do not apply \
        to a combination, such as a gossip interval without anti-entropy, are ignored there. All \
        combinations run with the same seeds. A table of means with 95 % confidence intervals, a \
        chart of messages per operation against latency, and the best combinations are printed at \
        the end. With a bandwidth limit or --value-interval, the chart has the latency per \
        delivery against the duplicates per node; --x-axis and --y-axis choose other metrics. \
        With several node counts, the chart shows how latency and cost grow. With a \
        --goal, the answer is the cheapest combination that meets it, and the largest cluster.

        \(GoalText.help)

        With --output, runs are appended to the file in order, one per line. Ctrl-C ends the sweep \
        and prints a summary so far; a second Ctrl-C exits at once.

        An .ndjson file has what 'gossip-lab run --format ndjson' prints, scenario and results. \
        The same command continues it where it ended. A file with runs of another sweep or engine \
        is refused. In a .csv file, an empty cell is an option that does not apply to the run, or \
        a metric that could not be measured. A .csv file cannot be resumed.

        --list-jobs is for many machines: the lines that its commands print are those of the file.

        More examples:

          gossip-lab sweep --topology grid,heap,tree4 \\
              --batch-interval 0ms..500ms/50ms --runs 20 --svg trade-off.svg
          gossip-lab sweep --gossip-mode push --gossip-interval 200ms,1s,5s \\
              --fault 'none;kill n12 at 5s' --output repair.csv
          gossip-lab sweep --preset epidemic --node-count 8,64,216,1000 \\
              --topology line,grid3d,imperfect-grid,complete --svg rounds.svg
          gossip-lab sweep --preset ethereum --d 4..12 --idontwant \\
              --no-idontwant --value-size 2kB,128kB,512kB --svg duplicates.svg
          gossip-lab sweep --topology grid,heap --list-jobs \\
              | parallel --keep-order > runs.ndjson

        Exit status: 0 when all runs have finished, valid or not; 2 when an option or a \
        file is wrong or a disk is full; 70 when the program failed; 130 after Ctrl-C.
        """
}
