import ArgumentParser
import Engine
import Text

/// A parser for the text of a `--fault` option:
///
///     cut LINKS | partition KIND | loss SHARE LINKS | duplicate SHARE LINKS
///         | clog DURATION LINKS | kill NODES | pause NODES   at TIME [for DURATION | until TIME]
///     heal [LINKS] | restart [NODES] | resume [NODES]        at TIME
///
/// LINKS are `A|B` in both directions, or `A>B` in one. A, B and NODES are `n3`, `n0-n4`, a list
/// such as `n1,n4-n6`, or `*` for all nodes. They may also be the name of a group in a latency map;
/// `*` then stands for all others, so that `cut eu|*` cuts no link within `eu`. NODES may also be
/// chosen at random: `one`, `subset` and so on.
struct FaultParser {
    /// The names that groups of nodes may have in a statement.
    enum Groups {
        /// The latency map is not known yet, so any name is accepted.
        case unknown
        /// The groups of the latency map; nil if there are none.
        case known(NamedGroups?)
    }

    private enum Verb: String, CaseIterable {
        case cut, partition, loss, duplicate, clog, kill, pause, heal, restart, resume

        var example: String {
            switch self {
            case .cut: "cut n3|* at 2s for 4s"
            case .partition: "partition majority at 2s for 4s"
            case .loss: "loss 0.3 n0>n1 at 2s"
            case .duplicate: "duplicate 0.3 n0>n1 at 2s"
            case .clog: "clog 500ms *|* at 2s until 6s"
            case .kill: "kill n3 at 2s for 4s"
            case .pause: "pause n3 at 2s for 4s"
            case .heal: "heal n3|* at 6s"
            case .restart: "restart n3 at 6s"
            case .resume: "resume n3 at 6s"
            }
        }

        /// The example without its times.
        var immediateExample: String {
            String(example[..<(example.firstRange(of: " at ")?.lowerBound ?? example.endIndex)])
        }
    }

    private static let randomTargets: [NodeTarget] = [
        .one, .subset, .minorityThird, .minority, .majority,
    ]

    private let verb: Verb
    private let isImmediate: Bool
    private let groups: Groups
    /// True if the node list that was parsed last includes a named group.
    private var hasGroup = false
    /// The words that have not been read yet.
    private var words: ArraySlice<Substring>

    /// Returns true if the first word of `text` is a verb such as `cut` or `heal`.
    static func begins(_ text: String) -> Bool {
        Verb(rawValue: String(words(of: text).first ?? "")) != nil
    }

    /// Parses `text`. Throws a `ValidationError` that says what is expected.
    ///
    /// Times are required, unless the statement `isImmediate`: then they are not allowed, and it
    /// has the time zero. If the `groups` are unknown, they have no nodes yet.
    static func statement(
        in text: String, isImmediate: Bool = false, groups: Groups = .known(nil)
    ) throws -> FaultStatement {
        let words = words(of: text)
        guard let verb = Verb(rawValue: String(words.first ?? "")) else {
            let verbs = Verb.allCases.map(\.rawValue)
            throw ValidationError(
                (words.first.map { "there is no fault '\($0)'" } ?? "it is empty")
                    + ": it must begin with one of \(verbs.joined(separator: ", "))"
                    + String(words.first ?? "").suggestion(among: verbs))
        }
        var reader = FaultParser(
            verb: verb, isImmediate: isImmediate, groups: groups, words: words.dropFirst())
        let meaning = try reader.meaning()
        guard reader.words.isEmpty else {
            throw reader.error("remove '\(reader.words.joined(separator: " "))' at the end")
        }
        return FaultStatement(text: text, meaning: meaning, isImmediate: isImmediate)
    }

    /// Splits `text` into words. The signs `|`, `>` and `,` are words of their own, with or without
    /// spaces around them.
    private static func words(of text: String) -> [Substring] {
        text.map { "|>,".contains($0) ? " \($0) " : String($0) }.joined().split(
            whereSeparator: \.isWhitespace)
    }

    // MARK: Statements

    private mutating func meaning() throws -> FaultStatement.Meaning {
        switch verb {
        case .cut: return try begin(.cut(links()))
        case .partition: return try begin(.partition(kind()))
        case .loss:
            let share = try share()
            return try begin(.loss(links(), share: share))
        case .duplicate:
            let share = try share()
            return try begin(.duplication(links(), share: share))
        case .clog:
            let delay = try duration(in: .milliseconds)
            return try begin(.clog(links(), by: delay))
        case .kill: return try begin(.kill(target()))
        case .pause: return try begin(.pause(target()))
        case .heal: return try end(.heal(hasTarget ? links() : nil))
        case .restart: return try end(.restart(hasTarget ? target() : nil))
        case .resume: return try end(.resume(hasTarget ? target() : nil))
        }
    }

    private var hasTarget: Bool { !words.isEmpty && words.first != "at" }

    private mutating func begin(_ fault: Fault) throws -> FaultStatement.Meaning {
        if isImmediate { return .fault(ScheduledFault(fault, from: .zero)) }
        let start = try time()
        if skip("for") {
            return .fault(ScheduledFault(fault, from: start, to: start + (try duration())))
        }
        guard skip("until") else { return .fault(ScheduledFault(fault, from: start)) }
        let end = try span("a time, such as 2s or 500ms")
        guard end > start else {
            throw error("it begins at \(start) and must end later, not at \(end)")
        }
        return .fault(ScheduledFault(fault, from: start, to: end))
    }

    private mutating func end(_ end: FaultEnd) throws -> FaultStatement.Meaning {
        .end(end, at: isImmediate ? .zero : try time())
    }

    private mutating func time() throws -> TimeSpan {
        guard skip("at") else { throw expected("'at' and a time") }
        return try span("a time, such as 2s or 500ms")
    }

    // MARK: Places

    private mutating func links() throws -> LinkGroup {
        let sources = try nodes()
        let isFromGroup = hasGroup
        // In commands typed into the dashboard, 'cut n3 n7' is accepted for 'cut n3|n7'.
        let areNodes = words.first.map {
            NodeRangeText.looksLikeNodes($0) || nodes(ofGroup: $0) != nil
        }
        let isMutual = skip("|") || isImmediate && areNodes == true
        guard isMutual || skip(">") else { throw expected("'|' (both ways) or '>' (one way)") }
        let destinations = try nodes()
        return LinkGroup(
            from: hasGroup ? others(in: sources, than: destinations) : sources,
            to: isFromGroup ? others(in: destinations, than: sources) : destinations,
            isMutual: isMutual)
    }

    /// Returns `everyone` minus the nodes of `group` if it is `*`, and unchanged otherwise. A group
    /// of one node has no internal links to exclude.
    private func others(in everyone: NodeGroup, than group: NodeGroup) -> NodeGroup {
        guard everyone == .everyone, case .nodes(let nodes) = group, case .known(let all?) = groups,
            (2..<all.nodeCount).contains(nodes.count)
        else { return everyone }
        return .nodes(nodes.complement(nodeCount: all.nodeCount))
    }

    private mutating func target() throws -> NodeTarget {
        if let target = Self.randomTargets.first(where: { skip("\($0)") }) { return target }
        let names = Self.randomTargets.map { "\($0)" }.joined(separator: ", ")
        return .nodes(try nodes(or: ", \(names)"))
    }

    private mutating func nodes(or others: String = "") throws -> NodeGroup {
        var nodes = NodeSet()
        var isEveryone = false
        hasGroup = false
        repeat {
            if skip("*") || skip("all") {
                isEveryone = true
                continue
            }
            if let group = words.first.flatMap(self.nodes(ofGroup:)) {
                words.removeFirst()
                nodes = nodes.union(group)
                hasGroup = true
                continue
            }
            guard let word = words.first, NodeRangeText.looksLikeNodes(word) else {
                throw expected("nodes (n3, n0-n4, *\(others))\(groupNames)")
            }
            do {
                for node in try NodeRangeText(word).nodes { nodes.insert(NodeID(node)) }
            } catch {
                throw self.error("\(error)")
            }
            words.removeFirst()
        } while skip(",")
        return isEveryone ? .everyone : .nodes(nodes)
    }

    private func nodes(ofGroup name: Substring) -> NodeSet? {
        switch groups {
        case .known(let groups):
            return groups?.nodes(of: name)
        case .unknown:
            let isReserved =
                ["at", "for", "until"].contains(name)
                || Self.randomTargets.contains { name == "\($0)" }
            return name.first?.isLetter ?? false && !isReserved
                && !NodeRangeText.looksLikeNodes(name) ? NodeSet() : nil
        }
    }

    /// The group names as a suffix for an "expected nodes" error; empty if there are none.
    private var groupNames: String {
        guard case .known(let groups?) = groups else { return "" }
        return " or a group (\(groups.names.listed(atMost: 12, separator: ", ")))"
    }

    private mutating func kind() throws -> PartitionKind {
        let names = PartitionKind.allCases.map(\.rawValue).joined(separator: ", ")
        return try next("a kind (\(names))") { PartitionKind(rawValue: String($0)) }
    }

    // MARK: Words

    private mutating func share() throws -> Double {
        try quantity("a share above 0 and up to 1") {
            OptionText.share($0).flatMap { $0 > 0 ? $0 : nil }
        }
    }

    private mutating func duration(in unit: OptionText.Unit = .seconds) throws -> TimeSpan {
        try span("a duration above 0s, such as 4s or 500ms", in: unit, from: .microseconds(1))
    }

    private mutating func span(
        _ expectation: String, in unit: OptionText.Unit = .seconds, from shortest: TimeSpan = .zero
    ) throws -> TimeSpan {
        try quantity("\(expectation), up to \(OptionText.longestSpan)") {
            OptionText.span($0, in: unit, from: shortest)
        }
    }

    /// Reads as many words as `parse` accepts together, such as `3 %` or `1 min 30 s`.
    private mutating func quantity<Value>(
        _ expectation: String, _ parse: (Substring) -> Value?
    ) throws -> Value {
        // In 'clog 500 us|eu', 'us' is a group, not a unit.
        let sign = words.firstIndex { "|>,".contains($0) }
        let group = isImmediate ? words.firstIndex { nodes(ofGroup: $0) != nil } : nil
        let end = min(sign.map { $0 - 1 } ?? words.endIndex, group ?? words.endIndex)
        for count in stride(from: min(8, end - words.startIndex), to: 1, by: -1) {
            guard let value = parse(words.prefix(count).joined(separator: " ")[...]) else {
                continue
            }
            words.removeFirst(count)
            return value
        }
        return try next(expectation, parse)
    }

    /// Reads the next word with `parse`. If that returns nil, throws an error with the
    /// `expectation`.
    private mutating func next<Value>(
        _ expectation: String, _ parse: (Substring) -> Value?
    ) throws -> Value {
        guard let value = words.first.flatMap(parse) else { throw expected(expectation) }
        words.removeFirst()
        return value
    }

    /// Skips `word` if it comes next. Returns true if it did.
    private mutating func skip(_ word: String) -> Bool {
        guard let first = words.first, first == word else { return false }
        words.removeFirst()
        return true
    }

    private func expected(_ expectation: String) -> ValidationError {
        guard let word = words.first else { return error("expected \(expectation), found the end") }
        var suggestion = ""
        if case .known(let groups?) = groups {
            suggestion = String(word).suggestion(among: groups.names)
        }
        return error("expected \(expectation), found '\(word)'\(suggestion)")
    }

    private func error(_ problem: String) -> ValidationError {
        let example = isImmediate ? verb.immediateExample : "--fault '\(verb.example)'"
        return ValidationError("\(problem); an example is \(example)")
    }
}
