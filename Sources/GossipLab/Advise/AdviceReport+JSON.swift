import Engine
import Formats
import Maelstrom
import Search

extension AdviceReport {
    var json: JSONValue {
        let rows = advice.trials.enumerated().map { index, trial in
            json(of: trial, isAnswer: index == advice.bestIndex)
        }
        let results: JSONObject = [
            "goals": .array(search.goals.map { .string(GoalText.sentence(for: $0)) }),
            "scenario": baselineScenario.json,
            "run-count": JSONValue(advice.runCount),
            "rows": .array(rows),
            "keeps-settings": .bool(advice.keepsCurrent),
            "programs": .array(programAdvice.map { json(of: $0) }),
        ]
        return .report(by: Provenance.current.jsonMembers, results)
    }

    /// A row's `figures` are those of the text, or null if they are not finite. A trial has
    /// a scenario per condition; `command` repeats the first.
    private func json(of trial: Trial, isAnswer: Bool) -> JSONValue {
        let settings = trial.settings.map { ($0.name, JSONValue.string($0.text)) }
        let figures = quantities.map { quantity in
            let value = value(of: quantity, in: trial)
            return (name(of: quantity), value?.isFinite == true ? JSONValue(value) : .null)
        }
        return [
            "settings": JSONValue(members: settings),
            "figures": JSONValue(members: figures),
            "meets-goals": .bool(trial.meetsGoals),
            "met-count": JSONValue(trial.tally.metCount),
            "run-count": JSONValue(trial.tally.runCount),
            "is-answer": .bool(isAnswer),
            "command": .string(command(repeating: trial.scenarios[0], of: trial)),
        ]
    }

    /// Returns a program's entry. Its member `line` is the configuration to copy, and `condition`
    /// is an assumption under which the program was simulated.
    private func json(of result: ProgramAdvice) -> JSONValue {
        [
            "name": .string(result.program.name),
            "meets-goals": .bool(result.recommendedTrial != nil),
            "line": result.configurationLine.map { .string($0) } ?? .null,
            "condition": caveat(for: result).map { .string($0) } ?? .null,
        ]
    }
}
