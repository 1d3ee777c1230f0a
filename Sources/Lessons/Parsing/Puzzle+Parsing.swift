import ArgumentParser
import Engine
import Formats
import Text

extension Puzzle {
    /// Settings that would make it another puzzle, or read a file.
    private static let fixedSettings = [
        "preset", "node-count", "seed", "fault", "latency-map", "round-trip", "time-limit",
        "recovery", "until-converged", "nemesis", "protocol", "set",
    ]
    private static let maxConditionCount = 4

    /// Creates the puzzle that `fields` describe; nil if they have no goal.
    init?(_ fields: ChapterFields, scenes: [Chapter.Scene]) throws(LessonError) {
        guard let first = fields["goal"] else {
            let stray = fields.fields.first {
                ChapterFields.puzzleKeys.contains($0.key)
                    || $0.key == "do" && $0.value.contains(ChapterFields.anyOriginCommand)
            }
            guard let stray else { return nil }
            throw stray.error("this line is for puzzles: add a line such as 'goal: max <= 400ms'")
        }
        if let field = fields["compare"] ?? fields["ask"] {
            throw field.error("a puzzle has one cluster and no question: leave '\(field.key)' out")
        }
        guard fields["change"] != nil else {
            throw first.error("a puzzle must say what may be changed, such as 'change: links'")
        }
        guard try fields.hidesAnswer() || fields["solution"] != nil else {
            throw first.error("a puzzle needs a sample solution, such as 'solution: link n0 n24'")
        }
        var changes = try Self.changes(in: fields, over: scenes[0].scenario)
        // With a choice of protocols, 'fanout' means that of each.
        if changes.contains(.setting("dissemination")) {
            changes = try Self.changes(in: fields, over: nil)
        }
        self.init(
            initialScene: scenes[0], triesEveryOrigin: try Self.hasAnyOrigin(fields),
            allowedChanges: changes,
            goal: try fields.conditions("goal", sceneNames: [""]))
        guard (1...Self.maxConditionCount).contains(goal.count) else {
            throw first.error("a goal has 1 to \(Self.maxConditionCount) conditions")
        }
        if let field = fields["solution"] {
            (solution, solutionLine) = (field.value.filter { $0 != "'" }, field.line)
        }
        for field in fields.allFields("do") {
            try check(fields.cues(in: field, over: initialScene.scenario), in: field)
        }
        for field in fields.allFields("survive") {
            faultRequirements.append(try adversity(field, in: fields))
        }
        seedCount = try fields["seeds"]?.parse { try OptionText.wholeNumber($0, in: 1...100) } ?? 1
        score = try Self.score(in: fields)
        proof = fields["optimal"]?.value.clipped.terminalEscaped
        if let field = fields["optimal"], score == nil {
            throw field.error("'optimal' needs a score: add a line such as 'minimize: links'")
        }
    }

    private static func hasAnyOrigin(_ fields: ChapterFields) throws(LessonError) -> Bool {
        let isAny = { (field: ChapterFields.Field) in
            field.value.contains(ChapterFields.anyOriginCommand)
        }
        if let field = fields.allFields("survive").first(where: isAny) {
            throw field.error("'\(ChapterFields.anyOriginCommand)' belongs into a line 'do:'")
        }
        guard fields.allFields("do").contains(where: isAny) else { return false }
        for field in fields.allFields("do")
        where field.value.replacing(ChapterFields.anyOriginCommand, with: "").contains("broadcast")
        {
            throw field.error(
                "with '\(ChapterFields.anyOriginCommand)', write every broadcast that way")
        }
        return true
    }

    /// Throws if a command would overwrite a move, or could be taken for one.
    private func check(_ cues: [Chapter.Cue], in field: ChapterFields.Field) throws(LessonError) {
        for case .change(let change) in cues.map(\.command) {
            let isAllowed = change.settings.contains {
                allowedChanges.contains(.setting($0.setting.name))
            }
            guard isAllowed || change.overlay != nil else { continue }
            throw field.error(
                "a puzzle's commands cannot change the topology or the learner's settings: use "
                    + "'scenario', or a fault such as 'cut n0|n1'")
        }
    }

    private static func changes(in fields: ChapterFields, over scenario: Scenario?)
        throws(LessonError) -> [Change]
    {
        var all: [Change] = []
        for field in fields.allFields("change") {
            let named = try field.parse { text in
                try text.split { " ,".contains($0) }.flatMap {
                    try changes(called: String($0.trimmingPrefix("--")), over: scenario)
                }
            }
            for change in named where !all.contains(change) { all.append(change) }
        }
        return all
    }

    private static func changes(called name: String, over scenario: Scenario?) throws -> [Change] {
        let kinds: [Change] = [.links, .drops, .crashes]
        if let kind = kinds.first(where: { $0.name == name }) { return [kind] }
        let settings = Setting.canonicalNames(for: name, in: scenario).filter {
            !fixedSettings.contains($0)
        }
        guard settings.isEmpty else { return settings.map(Change.setting) }

        let known = Setting.all.map(\.name).filter { !fixedSettings.contains($0) }
        throw ValidationError(
            "'\(name.shortened(to: 30))' cannot be changed in a puzzle"
                + name.didYouMeanSuffix(
                    among: kinds.map(\.name) + known.map(Setting.usualName),
                    or: ": use links, drops, crashes, or a setting such as batch-interval"))
    }

    private func adversity(_ field: ChapterFields.Field, in fields: ChapterFields)
        throws(LessonError) -> FaultRequirement
    {
        switch field.value.lowercased().replacing(" one ", with: " ") {
        case "any crash": return .crashes(1)
        case "any two crashes", "any 2 crashes": return .crashes(2)
        case "any link failure": return .cutLink
        case let text where text.hasPrefix("any"):
            throw field.error(
                "write 'any crash', 'any two crashes', 'any link failure', or commands as for 'do'")
        default:
            let cues = try fields.cues(in: field, over: initialScene.scenario)
            try check(cues, in: field)
            return .commands(field.value.clipped.terminalEscaped, cues)
        }
    }

    private static func score(in fields: ChapterFields) throws(LessonError) -> Score? {
        guard let field = fields["minimize"] ?? fields["maximize"] else { return nil }
        if let other = fields["maximize"], other.line != field.line {
            throw other.error("a puzzle has one score: keep 'minimize' or 'maximize'")
        }
        return Score(
            quantity: try field.parse { try Quantity(parsing: $0) },
            isMinimized: field.key == "minimize")
    }
}
