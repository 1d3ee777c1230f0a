import Engine
import Formats

/// A typed line such as `:set fanout=4`, which changes the settings of a protocol file. The run is
/// then replayed with the new settings.
///
/// A race has several clusters. There, the line changes each file that has the settings.
struct FileSettingsChange {
    /// The words after `set`, such as `fanout=4`.
    private let assignments: [String]
    private let scenarios: [Scenario]
    private let firstWithFile: Scenario
    private let clusterNames: [String]

    /// Reads the `words` of a line. Returns nil unless they are `set` with assignments, and `run`
    /// is the user's own run of a protocol file.
    init?(_ words: [String], in run: RunState) {
        let setKeyword = Setting.assignments.name
        let assignments = words.filter { $0 != setKeyword }
        let isSetCommand =
            words.first == setKeyword && !assignments.isEmpty
            && assignments.allSatisfy { $0.contains("=") }
        let scenarios = run.cluster.snapshots.map(\.scenario)
        guard isSetCommand, run.mode.traits.isUserRun,
            let firstWithFile = scenarios.first(where: { $0.protocolFile != nil })
        else { return nil }

        self.assignments = assignments
        self.scenarios = scenarios
        self.firstWithFile = firstWithFile
        clusterNames = run.mode.behavior.clusterNames
    }

    /// Returns the request to replay the run with the new settings; nil if nothing changes.
    ///
    /// Throws a `ValidationError` if no file has the settings.
    func replay() throws -> ActionResult? {
        // The words are parsed like the option `--set`, which takes a single assignment. So
        // `set a=1 b=2` must become `set a=1 set b=2`.
        let arguments = assignments.flatMap { [Setting.assignments.name, $0] }

        // In a race, some of the files may lack the settings. So an error is ignored, unless no
        // scenario changes.
        let changed = scenarios.map { (try? $0.changed(by: arguments)) ?? $0 }
        guard changed != scenarios else {
            // Repeat the change for one file, to throw its error if there was one.
            _ = try firstWithFile.changed(by: arguments)
            return nil
        }

        let isRace = changed.count > 1
        if isRace { try Contenders.checkFairness(of: changed, called: clusterNames) }
        let notice = "replayed with \(assignments.joined(separator: " "))"
        return .perform(.replay(changed.map(\.protocolFile)), notice: notice)
    }
}
