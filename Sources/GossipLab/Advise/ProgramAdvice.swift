import Engine
import Runs

/// The answer for one of the programs that are built on memberlist.
struct ProgramAdvice {
    let program: MemberlistProgram
    /// The program's defaults, or what the user has given in their place.
    let usual: Trial?
    /// The settings that meet the goals; nil if none do.
    private(set) var answer: Trial?
    /// True if only what the user has given keeps the program from meeting the goals: its defaults
    /// would.
    private(set) var defaultsWould = false
    private let defaults: MemberlistProgram.Values

    /// The highest cost of settings that are good for memberlist itself, in relation to the
    /// defaults. A program with larger packets may have cheaper ones.
    private static let highestCost = 2.0

    /// Finds the settings with which `program` meets the goals of `question`. `best` are those of
    /// memberlist itself; empty if there are none.
    init(
        _ program: MemberlistProgram, in question: Question, best: [Tuning.Value],
        with runs: KnownRuns
    ) throws {
        let search = question.search(for: program, near: best)
        self.program = program
        defaults = program.defaults(question.scenarios[0].nodeCount)
        usual = try search.trial(of: search.present, with: runs)
        if usual?.meetsGoals == true { answer = usual }
        guard answer == nil, !program.settings.isEmpty else { return }
        let axes = search.tuning.axes
        let like = axes.compactMap { axis in
            best.first { $0.name == axis.name && axis.values.contains($0.text) }
        }
        if like.count == axes.count, let trial = try search.trial(of: like, with: runs),
            trial.meetsGoals, trial.cost <= Self.highestCost * (usual?.cost ?? 0)
        {
            answer = trial
            return
        }
        answer = try search.advice(with: runs).answer
        let free = axes.map { [defaults] in $0.at(defaults[$0.name] ?? $0.values[0]) }
        guard answer == nil, free != search.present else { return }
        defaultsWould = try search.trial(of: free, with: runs)?.meetsGoals == true
    }

    /// The text that makes the program meet the goals; empty if its defaults do, and nil if nothing
    /// does.
    var line: String? { answer.map { program.line(for: $0.scenarios[0]) } }

    /// Returns the settings among `answer`, which meet the goals, that the program cannot have.
    func missing(from answer: [Tuning.Value]) -> [Tuning.Value] {
        answer.filter { !program.has($0.name) && $0.text != defaults[$0.name] }
    }
}
