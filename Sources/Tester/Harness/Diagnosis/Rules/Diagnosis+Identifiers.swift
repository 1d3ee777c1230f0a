import Checkers
import Engine
import Maelstrom

struct IssuedIdentifier {
    let call: CompletedCall
    let value: JSONValue

    var node: String { call.node }
}

/// Rules and observations about nodes that give out the same identifier twice.
///
/// Clients send `generate`, and each reply, such as `{"type":"generate_ok","id":"n0-17"}`, must
/// contain an identifier that no other reply has. The symptom of every rule here is a *duplicate*:
/// a reply that repeats an identifier.
extension Diagnosis {
    /// Two successive uses of one identifier.
    private struct DuplicateID {
        let first: IssuedIdentifier
        let second: IssuedIdentifier

        var isFromOneNode: Bool { first.node == second.node }
        var replies: [Message] { [first.call.answer, second.call.answer] }
        var interval: TimeSpan { second.call.answer.sentAt - first.call.answer.sentAt }
    }

    // MARK: Rules

    /// Finds nodes that all generate the same sequence, such as 1, 2, 3: `n0 and n1 give out the
    /// same identifiers, such as 1: …`.
    ///
    /// The evidence is that one node has given out every identifier of the others. The rule does
    /// not apply if nodes send messages to anybody but clients, or if a node repeats itself.
    func findSameIDSequences() -> Mistake? {
        guard let duplicate = duplicates.first else { return nil }

        let identifiersByNode = Dictionary(grouping: identifiers, by: \.node)
        let sequences = identifiersByNode.values.map { Set($0.map(\.value)) }
        guard let longest = sequences.max(by: { $0.count < $1.count }),
            sequences.allSatisfy({ $0.isSubset(of: longest) })
        else { return nil }

        // A node's set has a repeated identifier only once, so the sets then add up to too few.
        let hasRepetitionAtOneNode = sequences.map(\.count).reduce(0, +) != identifiers.count
        let doNodesSendOnlyToClients = nonClientMessages.isEmpty
        guard doNodesSendOnlyToClients, !hasRepetitionAtOneNode else { return nil }

        let second = duplicate.second
        return second.call.mistake(
            .repeatedIdentifier, of: duplicate.first.node,
            "and \(second.node) give out the same identifiers, such as \(second.value.abridged): "
                + "nothing in them tells the nodes apart", shownBy: duplicate.replies,
            advice: "Put the node's name into each identifier. It is known only once init has come."
        )
    }

    /// Finds a node that repeats its identifiers after a restart.
    ///
    /// The evidence is that the node was killed between the two uses. Any duplicate without such a
    /// kill rules this out.
    func findIDsReusedAfterRestart() -> Mistake? {
        let duplicates = duplicates
        guard let duplicate = duplicates.first, duplicates.allSatisfy(isAcrossRestart) else {
            return nil
        }

        return duplicate.second.call.mistake(
            .repeatedIdentifier,
            "gave out the identifier \(duplicate.second.value.abridged) again after it was killed "
                + "and had started again", shownBy: duplicate.replies,
            advice: "Add something that is new at each start, such as its time or a random number.")
    }

    /// Finds large numbers that became equal when they were rounded to floating-point numbers.
    ///
    /// Above 2^53, a 64-bit float cannot hold every integer. The evidence is a `FloatRounding` that
    /// is `.proven`.
    func findRoundedIDs() -> Mistake? {
        guard let duplicate = duplicates.first, FloatRounding(identifiers) == .proven else {
            return nil
        }

        return duplicate.second.call.mistake(
            .repeatedIdentifier,
            "gave out \(duplicate.second.value.abridged) again: all identifiers are above 2^53, "
                + "and rounded as 64-bit floats, which drops their lowest bits",
            shownBy: duplicate.replies,
            advice: "Join the parts of an identifier as a string, or keep it below 2^53. "
                + "JavaScript and some JSON libraries pass every number through a float.")
    }

    /// Finds identifiers in which only the time changes, such as `"n0-1700000000040"`.
    ///
    /// The evidence is a timestamp in all identifiers, beside a part that is constant at each node.
    /// Any sign of rounding rules this out.
    func findTimestampOnlyIDs() -> Mistake? {
        let duplicates = duplicates
        guard let duplicate = duplicates.first else { return nil }

        guard let clock = IdentifierClock(identifiers), clock.isOnlyChangingPart else { return nil }

        let mayBeRounded = FloatRounding(identifiers) != nil
        if mayBeRounded { return nil }

        let doNodesCollide = duplicates.contains { !$0.isFromOneNode }
        return duplicate.second.call.mistake(
            .repeatedIdentifier,
            "gave out \(duplicate.second.value.abridged) again: only the time in "
                + "\(clock.unit.name)s changes in its identifiers, and the clock showed the same "
                + "time for two requests", shownBy: duplicate.replies,
            advice:
                "Each identifier needs a part that changes with every request, such as a counter"
                + (doNodesCollide ? ", and the node's name." : "."))
    }

    // MARK: Observations

    /// Returns how often and how soon identifiers were repeated, and what they are made of.
    ///
    ///     12 of 300 replies repeated an identifier, 0 ms to 31 ms after its previous use: 12 from
    ///     another node. The identifiers contain the time in milliseconds
    func observationsOfIdentifiers() -> [Observation] {
        let duplicates = duplicates
        guard let example = duplicates.first else { return [] }

        let intervals = duplicates.map(\.interval)
        let shortest = (intervals.min() ?? .zero).millisecondsText
        let longest = (intervals.max() ?? .zero).millisecondsText
        var sentences = [
            "\(duplicates.count) of \(identifiers.count) replies repeated an identifier, "
                + "\(shortest) to \(longest) after its previous use: "
                + describeOrigins(of: duplicates)
        ]

        if let clock = IdentifierClock(identifiers) {
            sentences.append("The identifiers contain the time in \(clock.unit.name)s")
        }
        let mayBeRounded = FloatRounding(identifiers) != nil
        if mayBeRounded {
            sentences.append("All are above 2^53, and are values that a 64-bit float can have")
        }

        let calls = [example.first.call, example.second.call]
        return [observation(sentences.joined(separator: ". "), of: calls)]
    }

    /// Returns where the previous uses came from, such as `9 from another node; 3 from the same
    /// node before a restart`.
    private func describeOrigins(of duplicates: [DuplicateID]) -> String {
        let withoutRestart = duplicates.filter { $0.isFromOneNode && !isAcrossRestart($0) }
        let concurrentCount = withoutRestart.count { $0.first.call.end > $0.second.call.start }
        let sequentialCount = withoutRestart.count { $0.first.call.end < $0.second.call.start }

        let origins: [(count: Int, text: String)] = [
            (duplicates.count { !$0.isFromOneNode }, "from another node"),
            (duplicates.count(where: isAcrossRestart), "from the same node before a restart"),
            (concurrentCount, "from the same node, for a request that was open at the same time"),
            (sequentialCount, "from the same node, for an earlier request"),
        ]
        let clauses = origins.filter { $0.count > 0 }.map { "\($0.count) \($0.text)" }
        return clauses.joined(separator: "; ")
    }

    // MARK: The identifiers of the run

    /// Returns the identifiers, in the order of their replies.
    func allIdentifiers() -> [IssuedIdentifier] {
        let calls = completedCalls("generate").filter(\.answer.isOk).sorted { $0.end < $1.end }
        return calls.compactMap { call in
            guard let value = call.answer.body["id"] else { return nil }
            return IssuedIdentifier(call: call, value: value)
        }
    }

    /// Each repeated identifier, with its previous use. O(identifiers).
    private var duplicates: [DuplicateID] {
        var latestUses: [JSONValue: IssuedIdentifier] = [:]
        var duplicates: [DuplicateID] = []
        for identifier in identifiers {
            if let previous = latestUses.updateValue(identifier, forKey: identifier.value) {
                duplicates.append(DuplicateID(first: previous, second: identifier))
            }
        }
        return duplicates
    }

    private func isAcrossRestart(_ duplicate: DuplicateID) -> Bool {
        duplicate.isFromOneNode
            && trafficLog.wasKilled(
                duplicate.first.node, from: duplicate.first.call.end, to: duplicate.second.call.end)
    }
}
