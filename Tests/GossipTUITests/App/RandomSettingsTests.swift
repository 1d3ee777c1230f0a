import Drawing
import TestSupport
import Testing

@testable import Engine
@testable import Formats
@testable import GossipTUI

/// One to three random settings, changed by one command. Whatever comparison follows must be true
/// to its labels and to the live run.
struct RandomSettingsTests {
    private enum Outcome: CaseIterable {
        case compared
        case combination
        case newRun
        case missedNodes
        case ended
    }

    private static let starts = [
        "", "--rate 5 --gossip-mode push", "--gossip-mode none --loss 0.3 --topology ring",
        "--batch-interval 50ms", "--protocol gossipsub", "--protocol memberlist",
        "--protocol push-pull", "--topology line --gossip-mode none --loss 0.1",
    ]

    @Test func `The sides differ only in what their labels name, and one is the live run`() throws {
        let seedCount = LongTests.areWanted ? 1_200 : 40
        let map = try TemporaryFile("eu eu 20\nus us 20\neu us 150\n")
        defer { map.remove() }

        var counts: [Outcome: Int] = [:]
        for seed in 0..<seedCount {
            for outcome in try play(seed: seed, map: map) { counts[outcome, default: 0] += 1 }
        }

        print("random settings:", Outcome.allCases.map { "\($0) \(counts[$0] ?? 0)" })
        for outcome in Outcome.allCases {
            #expect(counts[outcome] ?? 0 >= seedCount / 20, "\(outcome)")
        }
    }

    /// A session cannot record any other command, and so would not reopen.
    @Test func `Only live settings change a running cluster`() throws {
        let scenario = try Player(options: "--protocol memberlist").clusters.first.scenario
        var checkedCount = 0
        for setting in Setting.all.dropFirst()
        where !setting.canChangeWhileRunning && setting.name != "protocol" {
            for value in Self.values(of: setting) {
                guard let changed = try? scenario.changed(by: Self.words(setting, value)),
                    changed != scenario
                else { continue }
                #expect(changed.changes(from: scenario) == nil, "\(setting.name) \(value)")
                checkedCount += 1
            }
        }
        #expect(checkedCount > 20)
    }

    private func play(seed: Int, map: TemporaryFile) throws -> [Outcome] {
        var random = RandomStream(seed: UInt64(seed), purpose: .faults)
        let options = "--seed \(seed) --node-count 9 \(Self.starts[seed % Self.starts.count])"
        var player = try Player(options: options)
        player.play(for: 1 + random.integer(below: 1_500))

        let before = player.clusters.first.scenario
        let typed = draw(over: before, map: map, from: &random)
        let line = typed.joined().joined(separator: " ")
        let note: Comment = "gossip-tui \(options), then :\(line)"
        player.type(line)
        player.play(for: 3_000)

        // A new loss alone gets the answer to a fault, which `RandomFaultsTests` checks.
        guard let comparison = player.comparison, let sides = comparison.measuredSides,
            comparison.change.faults == nil
        else { return [] }

        try checkLabels(of: player, after: typed, over: before, note)
        checkDeliveries(of: player, note)
        try checkSession(of: player, note)
        var outcomes: [Outcome] = [.compared]
        if typed.count > 1 { outcomes.append(.combination) }
        if comparison.change.id == .newRun { outcomes.append(.newRun) }

        // Gossip brings the values that the comparison has called missing.
        guard sides.changed.backlog.missing.valueCount > 0 else { return outcomes }
        player.type("gossip-mode push")
        player.play(for: 8_000)
        checkDeliveries(of: player, note)
        return outcomes + [.missedNodes] + (player.comparison == nil ? [.ended] : [])
    }

    // MARK: Drawing settings

    /// Returns the words of one to three settings, which together are a valid change of `scenario`.
    ///
    /// A setting that needs a new run is compared only together with a topology or a batch
    /// interval, so half of the commands begin with one of those.
    private func draw(over scenario: Scenario, map: TemporaryFile, from random: inout RandomStream)
        -> [[String]]
    {
        let count = 1 + random.integer(below: 3)
        let leading = ["topology", "batch-interval"].compactMap(Setting.named)
        var candidates = random.integer(below: 2) == 0 ? leading : Setting.all
        var typed: [[String]] = []
        var names: Set<String> = []
        var changed = scenario

        // Most settings are refused under most protocols.
        while typed.count < count {
            let setting = candidates[random.integer(below: candidates.count)]
            let values = setting.name == "latency-map" ? [map.path] : Self.values(of: setting)
            let words = Self.words(setting, values[random.integer(below: values.count)])

            guard !names.contains(setting.name),
                let next = try? scenario.changed(by: Array(typed.joined()) + words),
                next != changed, next.nodeCount <= 36, next.workload.valueRate <= 10
            else { continue }
            typed.append(words)
            names.insert(setting.name)
            changed = next
            candidates = Setting.all
        }
        return typed
    }

    private static func values(of setting: Setting) -> [String] {
        let example = String(setting.example.prefix { $0 != "," })
        return [setting.menuSteps, setting.choices].first { !$0.isEmpty } ?? [example]
    }

    private static func words(_ setting: Setting, _ value: String) -> [String] {
        guard setting.isFlag else { return [setting.name, value] }
        return [value == "on" ? setting.name : "no-\(setting.name)"]
    }

    // MARK: The labels

    private func checkLabels(
        of player: Player, after typed: [[String]], over before: Scenario, _ note: Comment
    ) throws {
        let comparison = try #require(player.comparison)
        let labels = comparison.change.difference.sideLabels.map(\.long)
        #expect(labels.baseline != labels.changed, note)

        // These are the scenarios that were really simulated.
        let runs = try #require(player.clusters.first.comparisonRunner.experiment).runs
        let baseline = runs.baseline.cluster.current
        let changed = runs.changed.cluster.current
        #expect(changed == player.clusters.first.scenario, note)

        // The baseline has no clients. Any other difference is the old value of a setting.
        let differing = Setting.all.dropFirst().filter {
            $0.group != .clients && $0.value(baseline) != $0.value(changed)
        }
        for setting in differing where setting.group != .run {
            #expect(setting.value(baseline) == setting.value(before), "\(setting.name): \(note)")
        }

        // The user has caused them all. A typed setting is named, unless the others imply it.
        for words in typed {
            let name = words[0] == "protocol" ? "dissemination" : Setting(word: words[0])?.name
            guard let setting = differing.first(where: { $0.name == name }),
                setting.value(changed) != .absent
            else { continue }

            // The label "without batches" need not name a batch clock.
            let isSwitchedOff =
                setting.inactiveReason(in: changed) != nil
                && setting.inactiveReason(in: baseline) == nil
            if isSwitchedOff { continue }

            let others = try? before.changed(by: Array(typed.filter { $0 != words }.joined()))
            let isDefault = setting.inactiveReason(in: before) != nil || setting.group == .repair
            if isDefault, others.map(setting.value) == setting.value(changed) { continue }

            let word = Self.word(for: setting, in: changed)
            #expect(labels.both.contains { $0.contains(word) }, "\(labels) lack \(word): \(note)")
        }
    }

    /// Returns the word by which a user recognizes `setting` in a label.
    private static func word(for setting: Setting, in scenario: Scenario) -> String {
        let rule = scenario.broadcastProtocol.rule
        return switch setting.name {
        case "topology": scenario.topology.title
        case "dissemination": rule.sendsNothing ? " gossip" : rule.name
        case "latency": "per link"
        case "batch-interval": " batches"
        case "send-empty-batches": "empty"
        case "gossip-mode": " gossip"
        default: Setting.usualName(of: setting.name)
        }
    }

    // MARK: The live run

    private func checkDeliveries(of player: Player, _ note: Comment) {
        let run = player.clusters.first.history.run
        // After a crash, a node may get a value that it has had.
        guard let values = player.comparison?.controlRunResult?.values,
            let sides = player.comparison?.measuredSides,
            !run.faultLog.hasCrashOrRestart(after: .zero)
        else { return }

        var expected = LatencyHistogram()
        for path in values.compactMap(run.arrivals) {
            for arrival in path.arrivals.dropFirst() {
                expected.record(arrival.at - path.acceptedAt)
            }
        }
        let isLiveRun = sides.changed.deliveries == expected
        #expect(isLiveRun, note)
    }

    private func checkSession(of player: Player, _ note: Comment) throws {
        let run = player.clusters.first
        let reopened = Player(ClusterRun(try Session(run.session.json(with: run.report))))
        let isSame = reopened.comparison == player.comparison
        #expect(isSame, note)
    }
}
