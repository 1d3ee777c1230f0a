import ArgumentParser
import Engine
import Formats

/// The command `race`, which runs the present cluster side by side with variants of it, its
/// *rivals*:
///
///     :race                                       against `Scenario.usualRival`
///     :race heap ring                             against one rival for each word
///     :race topology tree4 batch-interval 50ms    against one rival with these settings
///
/// A `BareWord`, such as `heap`, has no name of a setting before it.
extension TypedCommand {
    private struct Rival {
        /// The word that the user typed for it, which errors quote.
        let word: String
        let scenario: Scenario
        let name: String
    }

    /// Returns the action that races `present` against the rivals in `words`: up to three bare
    /// words, or the settings of one rival. Without words, it races the usual rival.
    static func race(of present: Scenario, against words: [String]) throws -> Action {
        let words = words.isEmpty ? [present.usualRival.word] : words

        if isNameOfSetting(words[0]) { return try race(of: present, againstSettings: words) }
        return try race(of: present, againstBareWords: words)
    }

    private static func isNameOfSetting(_ word: String) -> Bool {
        guard let entry = TypedCommand.named(word) else { return false }
        return entry.kind == .option || entry.kind == .flag
    }

    private static func race(of present: Scenario, againstSettings words: [String]) throws -> Action
    {
        // All clusters of a race have the same seed, even if `words` ask for another.
        let scenarios = [present, try present.changed(by: words).seeded(present.seed)]
        try checkRivals(in: scenarios, called: [words.joined(separator: " ")])

        // With nil for its name, each cluster is named by the settings in which it differs.
        return .run(.race(scenarios, names: Race.names(of: scenarios, given: [nil, nil])))
    }

    private static func race(
        of present: Scenario, againstBareWords words: [String]
    ) throws -> Action {
        // The present cluster takes part anyway, so on a grid, `race grid heap` means `race heap`.
        // But the only rival is never removed.
        var rivals = try words.map { try rival(of: present, called: $0) }
        if rivals.count > 1, let index = rivals.firstIndex(where: { $0.scenario == present }) {
            rivals.remove(at: index)
        }
        let maxRivalCount = Contenders.maxCount - 1
        guard rivals.count <= maxRivalCount else {
            throw ValidationError(
                "a race has at most \(Contenders.maxCount) clusters, this one included: "
                    + "name up to \(maxRivalCount) rivals")
        }

        let scenarios = [present] + rivals.map(\.scenario)
        try checkRivals(in: scenarios, called: rivals.map(\.word))

        let presentName = name(of: present, among: scenarios, against: words)
        let given: [String?] = [presentName] + rivals.map { $0.name }
        return .run(.race(scenarios, names: Race.names(of: scenarios, given: given)))
    }

    // MARK: The rivals

    /// Returns `present` with the preset, kind of gossip, protocol or topology called `word`.
    private static func rival(of present: Scenario, called word: String) throws -> Rival {
        if NamedScenario.named(word) != nil {
            // Unlike the words below, a preset replaces the whole scenario. A fair race needs the
            // same seed and the same workload in all clusters, so put these two back.
            var scenario = try present.changed(by: ["preset", word]).seeded(present.seed)
            scenario.workload = present.workload
            return Rival(word: word, scenario: scenario, name: word)
        }
        // A kind of gossip stands for several options, written as in the shell: `--gossip-mode …`.
        if let options = BareWord.gossipOptions(called: word) {
            let scenario = try ScenarioOptions.parse(reading: options).scenario(base: present)
            return Rival(word: word, scenario: scenario, name: word)
        }
        if BareWord.protocolNames.contains(word) {
            let scenario = try present.changed(by: ["dissemination", word])
            return Rival(word: word, scenario: scenario, name: word)
        }
        if BareWord.isProtocolFile(word) {
            let scenario = try present.changed(by: ["protocol", word])
            return Rival(word: word, scenario: scenario, name: scenario.broadcastProtocol.rule.name)
        }

        do {
            let scenario = try present.changed(by: ["topology", word])
            // A topology that is given in another way, such as a file, is shown by its title.
            let isTopologyName = ClusterTopology.named(word) != nil
            let name = isTopologyName ? word : scenario.topology.title
            return Rival(word: word, scenario: scenario, name: name)
        } catch {
            // If the user clearly meant a graph, the error about that graph is more exact.
            if BareWord.describesGraph(word) { throw error }
            throw ValidationError(
                "'\(word)' is not a rival: name a topology, a preset, a protocol, push, pull, or "
                    + "options such as topology tree4 batch-interval 50ms")
        }
    }

    /// Throws unless the race is fair and can have a winner. `scenarios` has the present cluster
    /// first, and then the rivals, for which the user has typed `words`.
    private static func checkRivals(in scenarios: [Scenario], called words: [String]) throws {
        try Contenders.checkFairness(of: scenarios, called: ["this cluster"] + words)

        let present = scenarios[0]
        guard !present.broadcastProtocol.usesTopology else { return }

        // Reject a rival that differs only in the topology, which this protocol ignores.
        for rival in scenarios.dropFirst() where rival.topology != present.topology {
            var rivalOnSameTopology = rival
            rivalOnSameTopology.topology = present.topology
            guard rivalOnSameTopology == present else { continue }
            throw ValidationError(
                "\(present.raceName) uses no topology, so both would tie: "
                    + "try :race \(present.usualRival.word)")
        }
    }

    // MARK: The name of the present cluster

    /// Returns a short name for the `present` cluster, to set beside the names of its rivals; nil
    /// to name it by the settings in which it differs from them.
    ///
    /// - Parameters:
    ///   - scenarios: All clusters of the race.
    ///   - words: All bare words as they were typed, even one that describes `present` itself.
    private static func name(
        of present: Scenario, among scenarios: [Scenario], against words: [String]
    ) -> String? {
        let hasProtocolRival = words.contains(where: BareWord.protocolNames.contains)
        if hasProtocolRival { return present.protocolName }

        // The name of a protocol file tells the clusters apart, unless they all run that file.
        let allShareFile = scenarios.allSatisfy { $0.protocolFile == present.protocolFile }
        let distinctiveFileName = allShareFile ? nil : present.protocolFile?.name

        let hasPresetRival = words.contains { NamedScenario.named($0) != nil }
        guard hasPresetRival else {
            return distinctiveFileName ?? gossipOrTopologyName(of: present)
        }

        guard present.broadcastProtocol.usesTopology else { return present.protocolName }
        // The preset may have the same topology, so a name such as "grid" may not tell the two
        // apart. Without a distinctive file, return nil, and let the settings name the cluster.
        return distinctiveFileName
    }

    /// Returns the kind of gossip, such as "push", if gossip alone spreads the values of
    /// `scenario`; otherwise its topology, such as "grid".
    private static func gossipOrTopologyName(of scenario: Scenario) -> String {
        BareWord.gossipOnlyModeName(of: scenario) ?? scenario.topology.title
    }
}
