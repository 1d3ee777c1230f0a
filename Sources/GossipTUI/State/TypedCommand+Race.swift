import ArgumentParser
import Engine
import Formats

/// The command `race`.
extension TypedCommand {
    /// Returns the action that races `present` against the rivals in `words`: up to three names, or
    /// the settings of one rival. Without words, it races the usual rival.
    static func race(of present: Scenario, against words: [String]) throws -> Action {
        let words = words.isEmpty ? [present.usualRival.word] : words
        if named(words[0]).map({ $0.kind != .command }) ?? false {
            let scenarios = [present, try present.changed(by: words).seeded(present.seed)]
            try checkRivals(in: scenarios, called: [words.joined(separator: " ")])
            return .run(.race(scenarios, names: Race.names(of: scenarios, given: [nil, nil])))
        }
        var rivals = try words.map { (word: $0, rival: try rival(of: present, called: $0)) }
        // The present cluster takes part anyway, and may be named with the others.
        if rivals.count > 1, let own = rivals.firstIndex(where: { $0.rival.scenario == present }) {
            rivals.remove(at: own)
        }
        guard rivals.count < Contenders.maxCount else {
            throw ValidationError(
                "a race has at most \(Contenders.maxCount) clusters, this one included: "
                    + "name up to \(Contenders.maxCount - 1) rivals")
        }
        let scenarios = [present] + rivals.map(\.rival.scenario)
        try checkRivals(in: scenarios, called: rivals.map(\.word))

        let hasPreset = words.contains { NamedScenario.named($0) != nil }
        let sharesFile = scenarios.allSatisfy { $0.protocolFile == present.protocolFile }
        var name = sharesFile ? nil : present.protocolFile?.name
        let usesTopology = present.broadcastProtocol.usesTopology
        if words.contains(where: BareWord.protocolNames.contains) || (hasPreset && !usesTopology) {
            name = present.protocolName
        }
        let own = name ?? (hasPreset ? nil : BareWord.name(of: present) ?? present.overlay.title)
        let given: [String?] = [own] + rivals.map { $0.rival.name }
        return .run(.race(scenarios, names: Race.names(of: scenarios, given: given)))
    }

    /// Throws unless each rival, after the present cluster in `scenarios`, makes a fair race that
    /// can have a winner.
    private static func checkRivals(in scenarios: [Scenario], called words: [String]) throws {
        try Contenders.checkFairness(of: scenarios, called: ["this cluster"] + words)

        let present = scenarios[0]
        guard !present.broadcastProtocol.usesTopology else { return }
        for var rival in scenarios.dropFirst() where rival.overlay != present.overlay {
            rival.overlay = present.overlay
            guard rival == present else { continue }
            throw ValidationError(
                "\(present.raceName) uses no topology, so both would tie: "
                    + "try :race \(present.usualRival.word)")
        }
    }

    /// Returns `present` with the preset, kind of gossip, protocol or topology called `word`.
    private static func rival(of present: Scenario, called word: String) throws -> (
        scenario: Scenario, name: String
    ) {
        if NamedScenario.named(word) != nil {
            var rival = try present.changed(by: ["preset", word]).seeded(present.seed)
            // A preset changes the protocol and the network, but all need the same workload.
            rival.workload = present.workload
            return (rival, word)
        }
        if let options = BareWord.gossipOptions(called: word) {
            return (try ScenarioOptions.parse(reading: options).scenario(base: present), word)
        }
        if BareWord.protocolNames.contains(word) {
            return (try present.changed(by: ["dissemination", word]), word)
        }
        if BareWord.isProtocolFile(word) {
            let rival = try present.changed(by: ["protocol", word])
            return (rival, rival.broadcastProtocol.rule.name)
        }
        do {
            let rival = try present.changed(by: ["topology", word])
            return (rival, Overlay.named(word) == nil ? rival.overlay.title : word)
        } catch {
            if BareWord.describesGraph(word) { throw error }
            throw ValidationError(
                "'\(word)' is not a rival: name a topology, a preset, a protocol, push, pull, or "
                    + "options such as topology tree4 batch-interval 50ms")
        }
    }
}
