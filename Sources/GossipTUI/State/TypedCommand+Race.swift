import ArgumentParser
import Engine
import Formats

/// The command `race`, which runs the present cluster side by side with variants of it, its
/// *rivals*:
///
///     :race                                       against `Scenario.usualRival`
///     :race heap ring                             against one rival for each word
///     :race topology tree4 batch-interval 50ms    against one rival with these settings
extension TypedCommand {
    /// A cluster to race against.
    private struct Rival {
        /// The word that the user typed for it, which errors quote.
        let word: String
        let scenario: Scenario
        /// The name on the screen.
        let name: String
    }

    /// Returns the action that races `present` against the rivals in `words`: up to three names, or
    /// the settings of one rival. Without words, it races the usual rival.
    static func race(of present: Scenario, against words: [String]) throws -> Action {
        let words = words.isEmpty ? [present.usualRival.word] : words

        // Words that begin with a setting describe a single rival.
        if let first = named(words[0]), first.kind != .command {
            let scenarios = [present, try present.changed(by: words).seeded(present.seed)]
            try checkRivals(in: scenarios, called: [words.joined(separator: " ")])
            return .run(.race(scenarios, names: Race.names(of: scenarios, given: [nil, nil])))
        }

        var rivals = try words.map { try rival(of: present, called: $0) }
        // The present cluster takes part anyway, and may be named with the others.
        if rivals.count > 1, let own = rivals.firstIndex(where: { $0.scenario == present }) {
            rivals.remove(at: own)
        }
        guard rivals.count < Contenders.maxCount else {
            throw ValidationError(
                "a race has at most \(Contenders.maxCount) clusters, this one included: "
                    + "name up to \(Contenders.maxCount - 1) rivals")
        }

        let scenarios = [present] + rivals.map(\.scenario)
        try checkRivals(in: scenarios, called: rivals.map(\.word))

        let ownName = name(of: present, among: scenarios, against: words)
        let given: [String?] = [ownName] + rivals.map { $0.name }
        return .run(.race(scenarios, names: Race.names(of: scenarios, given: given)))
    }

    /// Returns a name for the `present` cluster that contrasts with the rivals in `words`: that of
    /// its protocol, its protocol file or its topology. Nil leaves the choice to `Race.names`.
    private static func name(
        of present: Scenario, among scenarios: [Scenario], against words: [String]
    ) -> String? {
        let racesPreset = words.contains { NamedScenario.named($0) != nil }
        let racesProtocol = words.contains(where: BareWord.protocolNames.contains)
        if racesProtocol || (racesPreset && !present.broadcastProtocol.usesTopology) {
            return present.protocolName
        }

        let allShareFile = scenarios.allSatisfy { $0.protocolFile == present.protocolFile }
        if !allShareFile, let file = present.protocolFile { return file.name }

        if racesPreset { return nil }
        return BareWord.name(of: present) ?? present.overlay.title
    }

    /// Throws unless each rival, after the present cluster in `scenarios`, makes a fair race that
    /// can have a winner.
    private static func checkRivals(in scenarios: [Scenario], called words: [String]) throws {
        try Contenders.checkFairness(of: scenarios, called: ["this cluster"] + words)

        let present = scenarios[0]
        guard !present.broadcastProtocol.usesTopology else { return }

        // Reject a rival that differs only in the topology, which this protocol ignores.
        for var rival in scenarios.dropFirst() where rival.overlay != present.overlay {
            rival.overlay = present.overlay
            guard rival == present else { continue }
            throw ValidationError(
                "\(present.raceName) uses no topology, so both would tie: "
                    + "try :race \(present.usualRival.word)")
        }
    }

    /// Returns `present` with the preset, kind of gossip, protocol or topology called `word`.
    private static func rival(of present: Scenario, called word: String) throws -> Rival {
        if NamedScenario.named(word) != nil {
            var scenario = try present.changed(by: ["preset", word]).seeded(present.seed)
            // A preset changes the protocol and the network, but all need the same workload.
            scenario.workload = present.workload
            return Rival(word: word, scenario: scenario, name: word)
        }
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

        // Any other word must be a topology.
        do {
            let scenario = try present.changed(by: ["topology", word])
            let name = Overlay.named(word) == nil ? scenario.overlay.title : word
            return Rival(word: word, scenario: scenario, name: name)
        } catch {
            // If the user clearly meant a graph, the error about that graph is more exact.
            if BareWord.describesGraph(word) { throw error }
            throw ValidationError(
                "'\(word)' is not a rival: name a topology, a preset, a protocol, push, pull, or "
                    + "options such as topology tree4 batch-interval 50ms")
        }
    }
}
