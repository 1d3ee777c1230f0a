import ArgumentParser
import Engine
import Formats
import Text

/// Reads the rules of a puzzle from the code block of a chapter that has a `goal`:
///
///     do: broadcast any@0.3
///     change: links
///     goal: unreached = 0
///     survive: any crash
///     minimize: links
///     solution: link n0 n7
///     optimal: Each node needs two links.
///
/// `survive` gives the `faultRequirements`, `optimal` the `proof`, and `broadcast any` sets
/// `triesEveryOrigin`.
extension Puzzle {
    /// The settings that `change` cannot allow: they would make it another puzzle, or read a file.
    /// Here `protocol` is the setting that can name a Python file. The choice among the built-in
    /// protocols is the setting `dissemination`, which may be allowed.
    private static let fixedSettings = [
        "preset", "node-count", "seed", "fault", "latency-map", "round-trip", "time-limit",
        "recovery", "until-converged", "nemesis", "protocol", "set",
    ]
    private static let maxConditionCount = 4
    private static let seedCounts = 1...100

    /// Creates the puzzle that `fields` describe; nil if they have no goal. `scenes` are the
    /// chapter's clusters, of which a puzzle has exactly one.
    init?(_ fields: ChapterFields, scenes: [Chapter.Scene]) throws(LessonError) {
        guard let goalField = fields["goal"] else {
            try Self.checkHasNoPuzzleLines(fields)
            return nil
        }
        try Self.checkRequiredAndForbiddenLines(in: fields, goalField: goalField)

        let scenario = scenes[0].scenario
        let changes = try Self.allowedChanges(in: fields, over: scenario)
        let triesEveryOrigin = try Self.hasAnyOrigin(fields)
        // A condition may mention a cluster by its name. That of a puzzle's cluster is empty.
        let goal = try fields.conditions("goal", sceneNames: [""])
        guard (1...Self.maxConditionCount).contains(goal.count) else {
            throw goalField.error("a goal has 1 to \(Self.maxConditionCount) conditions")
        }

        for field in fields.allFields("do") {
            let cues = try fields.cues(in: field, over: scenario)
            try Self.check(cues, in: field, leaveAlone: changes)
        }
        var requirements: [FaultRequirement] = []
        for field in fields.allFields("survive") {
            requirements.append(
                try Self.faultRequirement(field, in: fields, over: scenario, sparing: changes))
        }
        var seedCount = 1
        if let field = fields["seeds"] {
            seedCount = try field.parse { try OptionText.wholeNumber($0, in: Self.seedCounts) }
        }

        let score = try Self.score(in: fields)
        if let field = fields["optimal"], score == nil {
            throw field.error("'optimal' needs a score: add a line such as 'minimize: links'")
        }
        // The text is for the screen, so limit its length and escape control characters.
        let proof = fields["optimal"]?.value.clipped.terminalEscaped
        // Single quotes are dropped: `'link n0 n7'` is `link n0 n7`.
        let solution = fields["solution"]?.value.filter { $0 != "'" }

        self.init(
            initialScene: scenes[0], triesEveryOrigin: triesEveryOrigin, allowedChanges: changes,
            goal: goal, faultRequirements: requirements, seedCount: seedCount, score: score,
            solution: solution, solutionLine: fields["solution"]?.line ?? 0, proof: proof)
    }

    /// Throws at the first line that makes sense only with a goal.
    private static func checkHasNoPuzzleLines(_ fields: ChapterFields) throws(LessonError) {
        for field in fields.fields {
            let triesEveryOrigin = field.key == "do" && field.hasAnyOrigin
            if ChapterFields.puzzleKeys.contains(field.key) || triesEveryOrigin {
                throw field.error(
                    "this line is for puzzles: add a line such as 'goal: max <= 400ms'")
            }
        }
    }

    private static func checkRequiredAndForbiddenLines(
        in fields: ChapterFields, goalField: ChapterFields.Field
    ) throws(LessonError) {
        if let field = fields["compare"] ?? fields["ask"] {
            throw field.error("a puzzle has one cluster and no question: leave '\(field.key)' out")
        }
        guard fields["change"] != nil else {
            throw goalField.error("a puzzle must say what may be changed, such as 'change: links'")
        }
        // A handout says `answer: hidden` instead.
        guard try fields.hidesAnswer() || fields["solution"] != nil else {
            throw goalField.error(
                "a puzzle needs a sample solution, such as 'solution: link n0 n24'")
        }
    }

    // MARK: Commands and faults

    /// Returns true if the chapter has a line such as `do: broadcast any@0.3`. Throws if `survive`
    /// has that command, or if another broadcast names its node.
    private static func hasAnyOrigin(_ fields: ChapterFields) throws(LessonError) -> Bool {
        let command = ChapterFields.anyOriginCommand
        if let field = fields.allFields("survive").first(where: \.hasAnyOrigin) {
            throw field.error("'\(command)' belongs into a line 'do:'")
        }

        let commandFields = fields.allFields("do")
        guard commandFields.contains(where: \.hasAnyOrigin) else { return false }

        // Each run moves all broadcasts to the origin that it tries, so `broadcast n3` would not
        // stay at n3.
        for field in commandFields {
            let hasOtherBroadcast = field.value.replacing(command, with: "").contains("broadcast")
            if hasOtherBroadcast {
                throw field.error("with '\(command)', write every broadcast that way")
            }
        }
        return true
    }

    /// Throws if one of the puzzle's own `cues` changes the topology, or a setting among the
    /// `allowedChanges`. Such a command would overwrite a move, or could be taken for one.
    private static func check(
        _ cues: [Chapter.Cue], in field: ChapterFields.Field, leaveAlone allowedChanges: [Change]
    ) throws(LessonError) {
        for case .change(let change) in cues.map(\.command) {
            let changesLearnersSetting = change.settings.contains {
                allowedChanges.contains(.setting($0.setting.name))
            }
            let changesTopology = change.topology != nil
            if changesLearnersSetting || changesTopology {
                throw field.error(
                    "a puzzle's commands cannot change the topology or the learner's settings: use "
                        + "'scenario', or a fault such as 'cut n0|n1'")
            }
        }
    }

    /// Parses `survive: any crash`, or commands such as `survive: kill n1@0 kill n3@0.1`.
    private static func faultRequirement(
        _ field: ChapterFields.Field, in fields: ChapterFields, over scenario: Scenario,
        sparing allowedChanges: [Change]
    ) throws(LessonError) -> FaultRequirement {
        // 'any one crash' means 'any crash'.
        let phrase = field.value.lowercased().replacing(" one ", with: " ")
        switch phrase {
        case "any crash": return .crashes(1)
        case "any two crashes", "any 2 crashes": return .crashes(2)
        case "any link failure": return .cutLink
        default: break
        }
        guard !phrase.hasPrefix("any") else {
            throw field.error(
                "write 'any crash', 'any two crashes', 'any link failure', or commands as for 'do'")
        }

        let cues = try fields.cues(in: field, over: scenario)
        try check(cues, in: field, leaveAlone: allowedChanges)
        return .commands(field.value.clipped.terminalEscaped, cues)
    }

    // MARK: Allowed changes

    private static func allowedChanges(in fields: ChapterFields, over scenario: Scenario)
        throws(LessonError) -> [Change]
    {
        let forOwnProtocol = try changes(in: fields, over: scenario)

        // The line `change: protocol` gives the setting `dissemination`.
        let mayChooseProtocol = forOwnProtocol.contains(.setting("dissemination"))
        guard mayChooseProtocol else { return forOwnProtocol }

        // The learner may switch protocols, so read the lines again, for any protocol.
        return try changes(in: fields, over: nil)
    }

    /// Returns the distinct changes in all lines such as `change: links, batch-interval`.
    ///
    /// Protocols have different settings for their fan-out. The word `fanout` stands for that of
    /// the protocol in `scenario`, or for all of them if `scenario` is nil or has no fan-out.
    private static func changes(in fields: ChapterFields, over scenario: Scenario?)
        throws(LessonError) -> [Change]
    {
        var distinct: [Change] = []
        for field in fields.allFields("change") {
            let named = try field.parse { text in
                let words = text.split { $0 == " " || $0 == "," }
                return try words.flatMap { word in
                    try changes(called: String(word.trimmingPrefix("--")), over: scenario)
                }
            }
            for change in named where !distinct.contains(change) { distinct.append(change) }
        }
        return distinct
    }

    /// Returns the changes for one word, such as `links`; `fanout` can stand for several settings.
    private static func changes(called name: String, over scenario: Scenario?) throws -> [Change] {
        let kinds: [Change] = [.links, .drops, .crashes]
        if let kind = kinds.first(where: { $0.name == name }) { return [kind] }

        // A setting may have several spellings, such as `nodes` for `node-count`.
        let settings = Setting.canonicalNames(for: name, in: scenario).filter {
            !fixedSettings.contains($0)
        }
        if !settings.isEmpty { return settings.map(Change.setting) }

        let changeableSettings = Setting.all.map(\.name).filter { !fixedSettings.contains($0) }
        let advice = name.didYouMeanSuffix(
            among: kinds.map(\.name) + changeableSettings.map(Setting.usualName),
            or: ": use links, drops, crashes, or a setting such as batch-interval")
        throw ValidationError("'\(name.shortened(to: 30))' cannot be changed in a puzzle" + advice)
    }

    // MARK: The score

    /// Parses `minimize: added-links` or `maximize: reached`; nil if there is neither.
    private static func score(in fields: ChapterFields) throws(LessonError) -> Score? {
        if fields["minimize"] != nil, let maximize = fields["maximize"] {
            throw maximize.error("a puzzle has one score: keep 'minimize' or 'maximize'")
        }
        guard let field = fields["minimize"] ?? fields["maximize"] else { return nil }

        let quantity = try field.parse { try Quantity(parsing: $0) }
        return Score(quantity: quantity, isMinimized: field.key == "minimize")
    }
}

extension ChapterFields.Field {
    fileprivate var hasAnyOrigin: Bool { value.contains(ChapterFields.anyOriginCommand) }
}
