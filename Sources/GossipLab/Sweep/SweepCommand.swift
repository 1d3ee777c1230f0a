import ArgumentParser
import Engine
import Files
import Formats

/// `gossip-lab sweep`: runs every combination of options with many seeds, and compares them.
///
///     gossip-lab sweep --topology grid,heap --batch-interval 0ms..500ms/50ms --runs 20
///
/// The scenario options become a `SweepPlan`, which `SweepCommand+Running` executes.
struct SweepCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sweep",
        abstract: "Run every combination of options with many seeds and compare them.",
        usage: "gossip-lab sweep [<options>] [<scenario options>]",
        discussion: helpText)

    enum Format: String, CaseIterable, ExpressibleByArgument {
        case text
        case ndjson
        case csv
    }

    /// The value of `--runs`: the number of seeds.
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
            later sweep continues, or .csv, for a new table; - is stdout.
            """, valueName: "file"))
    var output: String?

    @Option(
        "The number of runs at a time, at most one per core. (default: all cores, or those that Slurm grants)",
        in: 1...1_024)
    var parallel: Int?

    @Option(
        help: ArgumentHelp(
            "Draw the chart into this file; - prints only the chart.", valueName: "file"))
    var svg: String?

    @OptionGroup var axes: ComparisonOptions

    /// The value of `--do`: timed commands for every run, such as `kill n3@2`.
    @Option(name: .customLong("do"), help: .commandsForEveryRun)
    var commands: String?

    @Option(
        help: """
            The output: the summary, or each run as a line of JSON or CSV. (default: ndjson without \
            --output if stdout is not a terminal, else text)
            """)
    var format: Format?

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "Make only the Ith of N similar parts of the sweep. 'gossip-lab report' joins them.",
            valueName: "I/N"),
        transform: Shard.init(parsing:))
    var shard: Shard?

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Take the runs in these files as made.", valueName: "file"),
        completion: .file())
    var skip: [String] = []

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
        case seeds, output, parallel, svg, axes, commands, format, shard, skip, listJobs, arguments
    }

    mutating func validate() throws {
        try checkStreams()
        if output.namesStandardOutput {
            // The runs are then printed, as they are without `--output`.
            try checkFilesDiffer(outputs: ["--output": output, "--svg": svg])
            format = format ?? (output?.hasSuffix(".csv") == true ? .csv : .ndjson)
            output = nil
        }
        try checkOutputs()
        plan = try SweepPlan(arguments: arguments, seedCount: seeds, commands: commands)
        try plan?.checkTypedOptions()
        try checkFilesDiffer(outputs: ["--output": output, "--svg": svg])
    }

    /// Refuses the options that cannot go with an output to a stream, such as `-` or a pipe.
    private func checkStreams() throws {
        if let output, listJobs, DirectOutput.isStream(output) {
            throw ValidationError(
                "'--list-jobs' looks for finished runs in '--output', and '\(output)' is not a "
                    + "regular file: name one, or leave '--output' out.")
        }
        if let output, DirectOutput.isStandardOutput(output), format == .text {
            throw ValidationError(
                "'--format text' and '--output \(output)' both need standard output: name a file "
                    + "for the runs.")
        }
        if let svg, DirectOutput.isStandardOutput(svg), let format {
            throw ValidationError(
                "'--format \(format)' and '--svg \(svg)' both need standard output: name a file "
                    + "for the chart.")
        }
    }

    private func checkOutputs() throws {
        let fileFormat = try output.map(SweepFile.Format.init(ofFileAt:))
        let isTableFile = fileFormat == .csv
        if let output, isTableFile, let option = optionForPartOfSweep {
            throw ValidationError(
                "the runs of '\(option)' belong in an .ndjson file, not in '\(output)': "
                    + "'gossip-lab report --format csv' makes a table of such files.")
        }

        if listJobs, let option = optionForRunning {
            throw ValidationError("'--list-jobs' runs nothing: leave '\(option)' out.")
        }

        if shard != nil, let option = optionForWholeSweep {
            throw ValidationError(
                "'--shard' makes only some of the runs: give '\(option)' to 'gossip-lab report', "
                    + "with the files of all shards.")
        }

        // With `--output`, `--format text` is allowed, and `--format csv` for an .ndjson file.
        guard let output, let format else { return }
        let repeatsFile = format == .ndjson || (format == .csv && isTableFile)
        if repeatsFile {
            throw ValidationError(
                "'--format \(format)' prints the lines that '--output \(output)' keeps: leave one "
                    + "out.")
        }
    }

    /// The first given option with which the command makes only some of the runs, or none.
    private var optionForPartOfSweep: String? {
        if listJobs { return "--list-jobs" }
        if shard != nil { return "--shard" }
        if !skip.isEmpty { return "--skip" }
        return nil
    }

    /// The first given option that has an effect only if runs are made.
    private var optionForRunning: String? {
        if svg != nil { return "--svg" }
        if parallel != nil { return "--parallel" }
        if format != nil { return "--format" }
        return nil
    }

    /// The first given option that asks for a result of all runs: a chart, a summary or a table.
    private var optionForWholeSweep: String? {
        if svg != nil { return "--svg" }
        if format == .text || format == .csv { return "--format" }
        return nil
    }

    func run() throws {
        // The argument parser has called `validate`, which sets the plan.
        guard let plan else { throw ExitCode.internalError }
        Scenario.printWarnings(plan.givenSettings.idlePaceWarnings(in: plan.combinations))
        try runSweep(plan)
    }
}

extension SweepCommand {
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
        and prints a summary so far; a second Ctrl-C exits at once. A pipe or a device gets all \
        runs, as lines of JSON unless its name ends in .csv.

        An .ndjson file has what 'gossip-lab run --format ndjson' prints, and the place of each \
        run in its sweep. The same command continues it where it ended. A file with runs of \
        another sweep or engine is refused. In a .csv file, an empty cell is an option that does \
        not apply to the run, or a metric that could not be measured. A .csv file cannot be resumed.

        --shard and --list-jobs are for many machines. 'gossip-lab report' reads their lines, and \
        prints what the whole sweep would have, or says which runs are missing.

        More examples:

          gossip-lab sweep --topology grid,heap,tree4 \\
              --batch-interval 0ms..500ms/50ms --runs 20 --svg trade-off.svg
          gossip-lab sweep --gossip-mode push --gossip-interval 200ms,1s,5s \\
              --fault 'none;kill n12 at 5s' --output repair.csv
          gossip-lab sweep --preset epidemic --node-count 8,64,216,1000 \\
              --topology line,grid3d,imperfect-grid,complete --svg rounds.svg
          gossip-lab sweep --preset ethereum --d 4..12 --idontwant \\
              --no-idontwant --value-size 2kB,128kB,512kB --svg duplicates.svg
          gossip-lab sweep --topology grid,heap --runs 5000 \\
              --shard 3/20 --output shard-3.ndjson
          gossip-lab sweep --topology grid,heap --list-jobs \\
              | parallel --keep-order > runs.ndjson

        Exit status: 0 when all runs have finished, valid or not; 2 when an option or a \
        file is wrong or a disk is full; 70 when the program failed; 130 after Ctrl-C.
        """
}
