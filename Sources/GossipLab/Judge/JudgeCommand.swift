import ArgumentParser
import Checkers
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// `gossip-lab judge`: judges histories that were recorded elsewhere.
struct JudgeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "judge",
        abstract: "Judge the history of a run of Maelstrom, Jepsen or 'gossip-lab test'.",
        discussion: """
            Gives the verdict of Maelstrom's checkers, without Java, and explains in a few \
            lines what went wrong.

              gossip-lab judge store/latest -w lin-kv
              gossip-lab judge history.edn -w txn-list-append --consistency-models serializable

            A file may also have a history in each line, as JSON with its 'workload'. Then the \
            verdicts are printed line by line, for transactions under six models.

            The folder of a run of 'gossip-lab test' gives that run's results, by other rules if you \
            ask for them. A run that was interrupted or is still in progress gets no verdict.

            Exit status, as in Maelstrom: 0 valid, 1 invalid, 2 unknown, 254 wrong options or \
            files, 255 no verdict. The worst history decides.
            """)

    @Argument(
        help: ArgumentHelp(
            "A history.edn, the folder with it, or a file with a history in each line; - is "
                + "standard input.", valueName: "file"), completion: .file())
    var path: String

    @Option(
        name: [.customShort("w"), .long],
        help: ArgumentHelp(
            "The workload: \(Workloads.names.joined(separator: ", ")). (default: as "
                + "the file or its folder says)", valueName: "name"),
        completion: .list(Workloads.names))
    var workload: String?

    @Option(
        text: "names",
        "The models that transactions must satisfy, with commas or spaces between them. "
            + "(default: as the run's jepsen.log says, or else strict-serializable)",
        completion: .list(ConsistencyModel.all.map(\.name)))
    var consistencyModels: String?

    @Flag(
        help: ArgumentHelp(
            "Assume in txn-rw-register that each key is linearizable (no stale reads), "
                + "as Elle does with :linearizable-keys?."))
    var linearizableKeys = false

    @Flag(
        help: ArgumentHelp(
            "Assume in txn-rw-register that each key is sequentially consistent (no client goes "
                + "back to an older value), as Elle does with :sequential-keys?."))
    var sequentialKeys = false

    @Option(
        text: "value",
        "The value of each register before the first write, in lin-kv and txn-rw-register; any "
            + "lets each key of lin-kv have its own. (default: null)")
    var initialValue: String?

    @Option(text: "key", "Show everything that happened to a key or value.")
    var explain: String?

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    func validate() throws {
        _ = try models()
        guard let workload, Workloads.named(workload) == nil else { return }
        throw ValidationError(
            "'-w \(workload)' is not a workload: give \(Workloads.names.joined(separator: ", "))"
                + workload.didYouMeanSuffix(among: Workloads.names, or: "."))
    }

    /// Throws if an option about registers does not apply to the workload.
    private func checkOptions(for workload: any MaelstromWorkload) throws {
        /// Returns the workloads that have an option; nil if `workload` has it.
        func others(with option: WorkloadOption) -> String? {
            let names = Workloads.all.filter { $0.supportedOptions.contains(option) }.map {
                $0.name
            }
            return names.contains(workload.name) ? nil : names.sorted().joined(separator: " and ")
        }
        if linearizableKeys || sequentialKeys, let others = others(with: .keyOrder) {
            let option = linearizableKeys ? "linearizable" : "sequential"
            throw InputFailure("'--\(option)-keys' is for \(others), and not for \(workload.name).")
        }
        if initialValue != nil, let others = others(with: .initialValue) {
            throw InputFailure("'--initial-value' is for \(others).")
        }
        if initialValue == "any", let others = others(with: .anyInitialValue) {
            throw InputFailure("'--initial-value any' is for \(others): give a value.")
        }
    }

    /// Sets the rules that were asked for.
    private func apply(_ models: [ConsistencyModel]?, to options: inout WorkloadOptions) {
        options.consistencyModels = models ?? options.consistencyModels
        if linearizableKeys || sequentialKeys {
            options.keyOrder = linearizableKeys ? .linearizable : .sequential
        }
        if initialValue == "any" {
            options.initialValue = .any
        } else if let initialValue {
            let value = try? JSONValue(parsing: Array(initialValue.utf8)[...])
            options.initialValue = .known(value ?? .string(initialValue))
        }
    }

    /// Returns the models that were asked for; nil if none were.
    private func models() throws -> [ConsistencyModel]? {
        try consistencyModels.map { try ConsistencyModel.models(named: $0) }
    }

    func run() throws {
        let models = try models()
        var worst = Validity.valid
        if let status = try judgeTest(models) { throw ExitCode(status) }
        var file = try HistoryFile(path: path)
        if explain == nil, file.hasUnfinishedLog { try refuseUnfinished(file.path) }
        if try file.detectHistoryPerLine() {
            while let history = try file.next() {
                var options = WorkloadOptions()
                apply(models ?? ConsistencyModel.commonModels, to: &options)
                let workload = try workload(named: history.workload, in: file.path) {
                    history.operations.reduce(into: CandidateWorkloads()) { $0.add($1) }
                }
                let judged = HistoryCheck(workload: workload, options: options)
                judged.add(history.operations)
                let line = judged.verdictLine(id: history.id)
                try StandardOutput.writeJSON(line.json.description)
                worst = min(worst, line.validity)
            }
        } else {
            worst = try judge(&file, models)
        }
        if worst != .valid { throw ExitCode(worst.exitStatus) }
    }

    /// Judges a run of `gossip-lab test` from its log. Returns that test's exit status; nil if the
    /// path is not such a run, or if the request needs the history instead.
    ///
    /// The log is preferred to the history, because it also contains the nodes' mistakes.
    private func judgeTest(_ models: [ConsistencyModel]?) throws -> Int32? {
        let line = ProgressLine()
        defer { line.clear() }
        guard var log = try TestLog.opened(at: path, judgedBy: { apply(models, to: &$0) }) else {
            return nil
        }
        let tested = log.record.plan.workload
        guard workload ?? tested.name == tested.name, explain == nil || tested.hasKeys else {
            return nil
        }
        try checkOptions(for: tested)
        line.stopCatchingInterrupts()
        try log.read(showing: line)
        line.clear()
        let record = log.record
        if let explain {
            guard let keyHistory = record.keyHistory(ofKey: explain) else { throw unused(explain) }
            let lines = Evidence.lines(of: keyHistory, naming: record.plan.name(ofProcess:))
            try StandardOutput.writeLine(lines.joined(separator: "\n"))
        } else {
            try format.write(record.reportText(logPath: path), record.json)
        }
        return record.exitStatus
    }

    private func unused(_ key: String) -> InputFailure {
        InputFailure("'--explain \(key)': no operation uses it: give another key.")
    }

    /// Reports that there is no verdict, and ends the command.
    private func refuseUnfinished(_ path: String) throws -> Never {
        let reason =
            "'\(path)' is unfinished, because its run was interrupted or is still in progress: "
            + "let a test run to its end"
        try format.write(
            Fact("NO VERDICT", reason).line, ["failure": .string(reason), "valid?": "unknown"])
        throw Self.noVerdict
    }

    private static let noVerdict = ExitCode(255)

    /// Judges the whole file as one history.
    private func judge(_ file: inout HistoryFile, _ models: [ConsistencyModel]?) throws -> Validity
    {
        let path = file.path
        let workload = try workload(named: nil, in: path) {
            var candidates = CandidateWorkloads()
            let isFinished = try file.readOperations { operations, _ in
                for operation in operations { candidates.add(operation) }
            }
            if !isFinished, explain == nil { try refuseUnfinished(path) }
            return candidates
        }
        try checkOptions(for: workload)
        let recorded = try models == nil ? recordedModels(in: path) : nil
        var options = WorkloadOptions()
        apply(models ?? recorded, to: &options)
        let judged = HistoryCheck(workload: workload, options: options, explaining: explain)
        let isFinished = try file.readOperations(judged.add) && !file.hasUnfinishedLog
        if let explain {
            guard let keyHistory = judged.keyHistoryText else { throw unused(explain) }
            try StandardOutput.writeLine(keyHistory)
            if !isFinished { throw Self.noVerdict }
        } else {
            if !isFinished { try refuseUnfinished(path) }
            let source =
                models != nil ? nil : recorded == nil ? "the default" : RecordedCommand.logFileName
            try format.write(judged.text(modelSource: source), judged.json)
        }
        return judged.verdict.validity
    }

    /// Returns the models that the run's own command line names; nil if there are none.
    private func recordedModels(in path: String) throws -> [ConsistencyModel]? {
        try RecordedCommand(besideHistoryAt: path)?.consistencyModels.map { names in
            do {
                return try ConsistencyModel.models(named: names)
            } catch {
                throw InputFailure(
                    "the \(RecordedCommand.logFileName) beside '\(path)' has \(error)")
            }
        }
    }

    /// Returns the workload named by the options, the file, the run's command line, or an enclosing
    /// folder, as in Maelstrom's store. If none names it, `candidates` reads the history for the
    /// error's advice.
    private func workload(
        named own: String?, in path: String, candidates: () throws -> CandidateWorkloads
    ) throws -> any MaelstromWorkload {
        let folders =
            path == "-" ? [] : FileIdentity.resolved(path).split(separator: "/").map { String($0) }
        let known =
            [RecordedCommand(besideHistoryAt: path)?.workload].compactMap(\.self)
            .first(where: Workloads.names.contains) ?? folders.last(where: Workloads.names.contains)
        let names = Workloads.names.joined(separator: ", ")
        guard let name = workload ?? own ?? known else {
            let advice = try candidates().advice
            throw InputFailure(
                "'\(path)' does not name its workload"
                    + (advice.isEmpty ? ": give '-w' with one of \(names)." : "\(advice)."))
        }
        guard let workload = Workloads.named(name) else {
            throw InputFailure(
                "'\(path)': '\(name)' is not a workload: give '-w' with one of \(names)"
                    + name.didYouMeanSuffix(among: Workloads.names, or: "."))
        }
        return workload
    }
}
