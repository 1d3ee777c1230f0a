import ArgumentParser
import Checkers
import Files
import Formats
import Harness
import Maelstrom
import Workloads

/// `gossip-lab judge`: judges histories that Maelstrom, Jepsen or `gossip-lab test` has recorded.
///
/// The path leads to one of three inputs, tried in this order:
///
/// 1. The log of a run of `gossip-lab test`: `judgeTestLog`.
/// 2. A file with a history in each line: `judgeEachLine`.
/// 3. A file with one history, such as Maelstrom's `history.edn`: `judgeWholeFile`.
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

    /// Maelstrom's exit status for a run that ended without a verdict.
    private static let noVerdict = ExitCode(255)

    func validate() throws {
        _ = try requestedModels()
        guard let workload, Workloads.named(workload) == nil else { return }
        throw ValidationError(
            "'-w \(workload)' is not a workload: give \(Workloads.names.joined(separator: ", "))"
                + workload.didYouMeanSuffix(among: Workloads.names, or: "."))
    }

    func run() throws {
        let models = try requestedModels()
        if let status = try judgeTestLog(models: models) { throw ExitCode(status) }

        var file = try HistoryFile(path: path)
        // An unfinished run gets no verdict, but its keys can still be explained.
        if explain == nil, file.hasUnfinishedLog { try refuseUnfinished(file.path) }

        let validity: Validity
        if try file.detectHistoryPerLine() {
            validity = try judgeEachLine(of: &file, models: models)
        } else {
            validity = try judgeWholeFile(&file, models: models)
        }
        if validity != .valid { throw ExitCode(validity.exitStatus) }
    }

    // MARK: The three inputs

    /// Judges a run of `gossip-lab test` from its log. Returns that test's exit status; nil if the
    /// path is not such a run, or if the options need the run's history file instead.
    ///
    /// The log is preferred to the history, because it also contains the nodes' mistakes.
    private func judgeTestLog(models: [ConsistencyModel]?) throws -> Int32? {
        let progress = ProgressLine()
        defer { progress.clear() }
        guard
            var log = try TestLog.opened(at: path, judgedBy: { setRules(of: &$0, models: models) })
        else { return nil }

        let tested = log.record.plan.workload
        let asksForOtherWorkload = workload != nil && workload != tested.name
        // In a workload without keys, '--explain' names a value, such as the 7 of 'broadcast 7'.
        // The log can explain only keys.
        let asksAboutValue = explain != nil && !tested.hasKeys
        if asksForOtherWorkload || asksAboutValue { return nil }
        try checkOptions(for: tested)

        // There is nothing to finish, so Ctrl-C may end the program at once.
        progress.stopCatchingInterrupts()
        try log.read(showing: progress)
        progress.clear()

        let record = log.record
        if let explain {
            guard let keyHistory = record.keyHistory(ofKey: explain) else {
                throw unusedKeyError(explain)
            }
            let lines = Evidence.lines(of: keyHistory, naming: record.plan.name(ofProcess:))
            try StandardOutput.writeLine(lines.joined(separator: "\n"))
        } else {
            try format.write(record.reportText(logPath: path), record.json)
        }
        return record.exitStatus
    }

    /// Prints a line of JSON for each history in `file`, and returns the worst verdict.
    private func judgeEachLine(of file: inout HistoryFile, models: [ConsistencyModel]?) throws
        -> Validity
    {
        if let explain {
            throw InputFailure(
                "'--explain \(explain)' needs a single history in EDN or as JSON operations, and "
                    + "'\(file.path)' has a history in each line: leave the option out.")
        }

        var options = WorkloadOptions()
        setRules(of: &options, models: models ?? ConsistencyModel.commonModels)

        var worst = Validity.valid
        while let history = try file.next() {
            let workload = try findWorkload(
                namedInFile: history.workload, path: file.path,
                candidatesForAdvice: {
                    var candidates = CandidateWorkloads()
                    for operation in history.operations { candidates.add(operation) }
                    return candidates
                })
            let check = HistoryCheck(workload: workload, options: options)
            check.add(history.operations)

            let line = check.verdictLine(id: history.id)
            try StandardOutput.writeJSON(line.json.description)
            worst = min(worst, line.validity)
        }
        return worst
    }

    private func judgeWholeFile(_ file: inout HistoryFile, models: [ConsistencyModel]?) throws
        -> Validity
    {
        let path = file.path
        let workload = try findWorkload(
            namedInFile: nil, path: path, candidatesForAdvice: { try readCandidates(in: &file) })
        try checkOptions(for: workload)

        let choice = try chooseModels(requested: models, forHistoryAt: path)
        var options = WorkloadOptions()
        setRules(of: &options, models: choice.models)

        let check = HistoryCheck(workload: workload, options: options, explaining: explain)
        let isHistoryFinished = try file.readOperations(check.add)
        let isFinished = isHistoryFinished && !file.hasUnfinishedLog

        if let explain {
            // An unfinished history can be explained, although it gets no verdict.
            guard let keyHistory = check.keyHistoryText else { throw unusedKeyError(explain) }
            try StandardOutput.writeLine(keyHistory)
            if !isFinished { throw Self.noVerdict }
        } else {
            if !isFinished { try refuseUnfinished(path) }
            try format.write(check.text(modelSource: choice.source), check.json)
        }
        return check.verdict.validity
    }

    private func unusedKeyError(_ key: String) -> InputFailure {
        InputFailure("'--explain \(key)': no operation uses it: give another key.")
    }

    private func refuseUnfinished(_ path: String) throws -> Never {
        let reason =
            "'\(path)' is unfinished, because its run was interrupted or is still in progress: "
            + "let a test run to its end"
        try format.write(
            Fact("NO VERDICT", reason).line, ["failure": .string(reason), "valid?": "unknown"])
        throw Self.noVerdict
    }

    // MARK: The rules

    private struct ModelChoice {
        /// Nil for the default.
        let models: [ConsistencyModel]?
        /// Their origin, for the report; nil if the user has named them.
        let source: String?
    }

    private func chooseModels(requested: [ConsistencyModel]?, forHistoryAt path: String) throws
        -> ModelChoice
    {
        if let requested { return ModelChoice(models: requested, source: nil) }
        if let recorded = try recordedModels(besideHistoryAt: path) {
            return ModelChoice(models: recorded, source: RecordedCommand.logFileName)
        }
        return ModelChoice(models: nil, source: "the default")
    }

    private func requestedModels() throws -> [ConsistencyModel]? {
        try consistencyModels.map { try ConsistencyModel.models(named: $0) }
    }

    private func recordedModels(besideHistoryAt path: String) throws -> [ConsistencyModel]? {
        guard let names = RecordedCommand(besideHistoryAt: path)?.consistencyModels else {
            return nil
        }
        do {
            return try ConsistencyModel.models(named: names)
        } catch {
            throw InputFailure("the \(RecordedCommand.logFileName) beside '\(path)' has \(error)")
        }
    }

    /// Sets the rules that were asked for, and leaves the others as they are.
    private func setRules(of options: inout WorkloadOptions, models: [ConsistencyModel]?) {
        if let models { options.consistencyModels = models }

        if linearizableKeys {
            options.keyOrder = .linearizable
        } else if sequentialKeys {
            options.keyOrder = .sequential
        }

        if initialValue == "any" {
            options.initialValue = .any
        } else if let initialValue {
            // '0' is a number. A text that is not JSON, such as 'none', is a string.
            let value = try? JSONValue(parsing: Array(initialValue.utf8)[...])
            options.initialValue = .known(value ?? .string(initialValue))
        }
    }

    private func checkOptions(for workload: any MaelstromWorkload) throws {
        func workloadNames(with option: WorkloadOption) -> [String] {
            Workloads.all.filter { $0.supportedOptions.contains(option) }.map { $0.name }
        }
        func workloadLacks(_ option: WorkloadOption) -> Bool {
            !workloadNames(with: option).contains(workload.name)
        }
        func listOfWorkloads(with option: WorkloadOption) -> String {
            workloadNames(with: option).sorted().joined(separator: " and ")
        }

        let asksForKeyOrder = linearizableKeys || sequentialKeys
        if asksForKeyOrder, workloadLacks(.keyOrder) {
            let option = linearizableKeys ? "--linearizable-keys" : "--sequential-keys"
            let others = listOfWorkloads(with: .keyOrder)
            throw InputFailure("'\(option)' is for \(others), and not for \(workload.name).")
        }
        if initialValue != nil, workloadLacks(.initialValue) {
            let others = listOfWorkloads(with: .initialValue)
            throw InputFailure("'--initial-value' is for \(others).")
        }
        if initialValue == "any", workloadLacks(.anyInitialValue) {
            let others = listOfWorkloads(with: .anyInitialValue)
            throw InputFailure("'--initial-value any' is for \(others): give a value.")
        }
    }

    // MARK: The workload

    /// Returns the workload of the history at `path`. The first of these that names one decides:
    /// `-w`, the file, the run's command line, and an enclosing folder.
    ///
    /// If none does, the error suggests the workloads that `candidatesForAdvice` finds to fit the
    /// history's operations.
    private func findWorkload(
        namedInFile: String?, path: String, candidatesForAdvice: () throws -> CandidateWorkloads
    ) throws -> any MaelstromWorkload {
        let names = Workloads.names.joined(separator: ", ")
        guard let name = workload ?? namedInFile ?? Self.workloadName(around: path) else {
            let advice = try candidatesForAdvice().advice
            let ending = advice.isEmpty ? ": give '-w' with one of \(names)" : advice
            throw InputFailure("'\(path)' does not name its workload\(ending).")
        }
        guard let workload = Workloads.named(name) else {
            throw InputFailure(
                "'\(path)': '\(name)' is not a workload: give '-w' with one of \(names)"
                    + name.didYouMeanSuffix(among: Workloads.names, or: "."))
        }
        return workload
    }

    /// Returns the known workload that the run's command line names, or else the innermost folder
    /// that has a workload's name, as in Maelstrom's `store/lin-kv/latest/history.edn`.
    private static func workloadName(around path: String) -> String? {
        if let name = RecordedCommand(besideHistoryAt: path)?.workload,
            Workloads.names.contains(name)
        {
            return name
        }

        let isStandardInput = path == "-"
        if isStandardInput { return nil }
        let folders = FileIdentity.resolved(path).split(separator: "/").map { String($0) }
        return folders.last(where: Workloads.names.contains)
    }

    private func readCandidates(in file: inout HistoryFile) throws -> CandidateWorkloads {
        var candidates = CandidateWorkloads()
        let isFinished = try file.readOperations { operations, _ in
            for operation in operations { candidates.add(operation) }
        }
        // As in `run`, an unfinished history is refused unless it is only to be explained.
        if !isFinished, explain == nil { try refuseUnfinished(file.path) }
        return candidates
    }
}
