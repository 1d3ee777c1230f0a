import Drawing
import Engine
import Formats
import Text

/// The first line: the scenario, the speed and the cluster's clock.
///
/// ```
///  GossipTUI  grid · flood · 100 ms per link · 10 requests/s · seed 7   ▶ x0.25 speed  0:12.34
/// ```
///
/// If space is tight, parts are dropped in this order: the details of faults, the scenario from
/// right to left, the keys for another run, the speed, the program's name, the topology. A
/// bandwidth limit outlasts the topology, because it explains most of the latency.
struct Header {
    let context: ActionContext
    let clock: PlaybackClock
    let glyphs: GlyphSet

    private var cluster: ClusterState { context.cluster }
    private var snapshot: ClusterSnapshot { cluster.snapshot }

    private static let defaultSeed = Scenario().seed

    /// The width from which the header adds the word "speed". The rate of a stream takes its room.
    private var minLabelledColumns: Int { snapshot.scenario.workload.isStream ? 90 : 80 }

    func draw(on canvas: inout Canvas) {
        let width = canvas.columns
        let time = StyledText.metric(context.mode.traits.headerClock ?? cluster.now.fineClock)
        let title = StyledText("GossipTUI", .title)
        let parts = phrases(isBrief: false)
        let essential = StyledText.label(
            (parts.first { $0.topic == .bandwidth } ?? parts.first)?.text ?? "")
        let gap = StyledText.label("  ")
        let fits = { (line: StyledText) in line.columns + 2 <= width }

        let pace = pace(isLabelled: width >= minLabelledColumns && cluster.rivals.isEmpty)
        var right = time
        if fits(title + gap + essential + gap + pace + gap + time) {
            right = pace + gap + time
            if let ending, fits(title + gap + essential + gap + ending + gap + right) {
                right = ending + gap + right
            }
        }
        let scenarios = [parts] + abridgements(of: phrases(isBrief: true))
        let choices = (scenarios.compactMap(explained) + scenarios).filter { !$0.isEmpty }
            .map { title + gap + .label($0.map(\.text).joined(separator: " · ")) }
        let left = (choices + [essential]).first { fits($0 + gap + right) } ?? .empty
        let margin = width > right.columns ? 1 : 0
        canvas.write(left, column: margin, row: 0, width: left.columns)
        canvas.write(right, column: max(0, width - right.columns - margin), row: 0, width: width)
    }

    /// Returns ever shorter selections of `phrases`. Each has the bandwidth, if there is one.
    private func abridgements(of phrases: [ScenarioPhrase]) -> [[ScenarioPhrase]] {
        let rule = snapshot.scenario.broadcastProtocol.rule
        let name = ScenarioPhrase(.dissemination, rule.name)
        let phrases = phrases.filter { $0.topic != .ownRepair }
        let bandwidth = phrases.first { $0.topic == .bandwidth }
        var selections: [[ScenarioPhrase]] = []
        for index in phrases.indices.reversed() {
            selections.append(Array(phrases[...index]))
            if [.antiEntropy, .other].contains(phrases[index].topic), !rule.sendsNothing {
                // That anti-entropy or a fault is on matters more than the settings of the gossip.
                let name = ScenarioPhrase(.antiEntropy, "gossip")
                selections.append(phrases[...index].map { $0.topic == .antiEntropy ? name : $0 })
            }
            guard phrases[index].topic == .dissemination, !rule.sendsNothing else { continue }
            if bandwidth != nil {
                selections += [[phrases[index]], [name]]
                break
            }
            if let plainBatches { selections.append(Array(phrases[..<index]) + [plainBatches]) }
            // The phrase of a protocol in rounds is long, but its name may still fit.
            if rule.roundInterval != nil { selections.append(Array(phrases[..<index]) + [name]) }
        }
        guard let bandwidth else { return selections }
        return (selections + [[]]).map { $0.contains(bandwidth) ? $0 : $0 + [bandwidth] }
    }

    /// The phrase for batches without its remark on empty batches; nil if it has no such remark.
    private var plainBatches: ScenarioPhrase? {
        var scenario = snapshot.scenario
        guard case .every(let interval, sendsEmpty: true) = scenario.broadcastProtocol.batching
        else { return nil }

        scenario.broadcastProtocol.batching = .every(interval, sendsEmpty: false)
        return scenario.phrases(isBrief: true).first { $0.topic == .dissemination }
    }

    /// Returns the phrases that describe the scenario. Unused links, a feature that is off and the
    /// default seed would only raise questions.
    private func phrases(isBrief: Bool) -> [ScenarioPhrase] {
        var scenario = snapshot.scenario
        if let real = cluster.realNodes {
            return real.phrases(in: snapshot, isBrief: isBrief).map { ScenarioPhrase(.other, $0) }
        }
        let ownLinks = snapshot.observedOverlay
        scenario.overlay = ownLinks ?? scenario.overlay
        var omitted: [ScenarioPhrase.Topic] = [.noRepair]
        if snapshot.isTopologyUnused, ownLinks == nil { omitted.append(.topology) }
        if scenario.seed == Self.defaultSeed { omitted.append(.seed) }
        let own = scenario.phrases(isBrief: isBrief).filter { !omitted.contains($0.topic) }
        var phrases = context.mode.behavior.headerPhrases(own, isBrief: isBrief, in: cluster)
        let network = scenario.network
        if network.linkLatencies == nil, network.latency.distribution == .constant,
            network.delivery == .maelstrom,
            let index = phrases.firstIndex(where: { $0.topic == .latency })
        {
            phrases[index].text = "\(network.latencyPhrase) per link"
        }
        // The loss comes after the latency, but matters more, like any other fault.
        if network.loss > 0, let latency = phrases.firstIndex(where: { $0.topic == .latency }),
            let loss = phrases[latency...].firstIndex(where: { $0.topic == .other })
        {
            phrases.insert(phrases.remove(at: loss), at: latency)
        }
        if scenario.workload.isStream { phrases = emphasizingLoad(in: phrases, isBrief: isBrief) }
        return (scenario.legacyPhrase.map { [ScenarioPhrase(.legacyModel, $0)] } ?? []) + phrases
    }

    /// Moves the load next to the batches, because the dashboard may have started it by itself. If
    /// `isBrief`, plain batches get a shorter phrase to make room.
    private func emphasizingLoad(in original: [ScenarioPhrase], isBrief: Bool) -> [ScenarioPhrase] {
        guard let load = original.firstIndex(where: { $0.topic == .load }),
            let place = original[..<load].firstIndex(where: { $0.topic == .dissemination })
        else { return original }

        var phrases = original
        phrases.remove(at: load)
        let rate = snapshot.scenario.workload.valueRateText
        phrases.insert(ScenarioPhrase(.load, "\(rate) values/s"), at: place + 1)

        let spreading = snapshot.scenario.broadcastProtocol
        if isBrief, spreading.rule.floods, spreading.batchClock == .periodic,
            case .every(let interval, sendsEmpty: false) = spreading.batching
        {
            phrases[place].text = "\(interval.spaced) batches"
        }
        return phrases
    }

    /// Returns the phrases with an explanation of flooding; nil unless the cluster is as simple as
    /// the first, since any other has more to say.
    private func explained(_ phrases: [ScenarioPhrase]) -> [ScenarioPhrase]? {
        let scenario = snapshot.scenario
        let rule = scenario.broadcastProtocol.rule
        guard rule.floods, phrases.count > 1, phrases[1].topic == .dissemination,
            scenario.broadcastProtocol.batching == .eager,
            scenario.workload.rest != nil, !scenario.network.hasBandwidthLimit,
            scenario.broadcastProtocol.antiEntropy == nil, scenario.faults.isEmpty,
            scenario.nemesis.families.isEmpty, scenario.seed == Self.defaultSeed
        else { return nil }
        return [
            phrases[0], ScenarioPhrase(.dissemination, "\(rule.name): forward to all neighbours"),
        ] + phrases.dropFirst(2)
    }

    /// Returns the playback state, with the speed unless the run is over.
    private func pace(isLabelled: Bool) -> StyledText {
        let past = cluster.isPast ? StyledText.metric("past") + .label(" ") : .empty
        return past + motion(unit: isLabelled ? .label(" speed") : .empty)
    }

    private func motion(unit: StyledText) -> StyledText {
        switch (cluster.phase, clock.playback) {
        case _ where cluster.fileStatus.failure != nil: StyledText("error", .fail)
        case (.finished, _): .metric("finished")
        case _ where cluster.isFull: StyledText("value limit reached", .warning)
        case (_, .playing) where clock.pacing == .fastForward:
            .metric("▶▶ \(Pacing.fastForwardSpeed.label)") + unit
        case (_, .playing) where clock.pacing == .usual:
            .metric("▶ \(clock.speed.label)") + (held ?? unit)
        case (_, .heading(let goal)):
            .metric(glyphs == .ascii ? ">>" : "▶▶")
                + .label(" to \(goal.milestone?.eventName ?? goal.limit.fineClock)")
        case (_, .playing), (_, .paused):
            .metric("\(glyphs == .ascii ? "||" : "‖") \(clock.speed.label)") + unit
        }
    }

    /// The actual speed, if the machine cannot keep up; nil if it can.
    private var held: StyledText? {
        guard let held = clock.actualSpeed else { return nil }
        let pace = held >= 10 ? held.whole : held.withTwoDecimals
        return StyledText(" actual x\(pace)", .warning)
    }

    /// A note at the end of the run; nil while clients work.
    private var ending: StyledText? {
        switch cluster.phase {
        case .operating: cluster.isFull ? again : nil
        case .recovering: .label(cluster.realNodes == nil ? "no more requests" : "last reads")
        case .finished: again
        }
    }

    /// The keys that start another run.
    private var again: StyledText {
        let again = StyledText.key(context.keys.label(for: .run(.again)), "again")
        guard context.refusal(of: .run(.newSeed)) == nil else { return again }
        return again + .label(" · ") + .key(context.keys.label(for: .run(.newSeed)), "new seed")
    }
}
