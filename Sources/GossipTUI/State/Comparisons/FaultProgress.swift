import Engine

/// The latest faults, whoever began them, and how far their repair has got.
///
/// Values are usually missing because of these faults, but a protocol such as `rumor` also leaves
/// out nodes by itself.
///
/// The `episode` has these faults, each as a *span* of time, and the values before and since the
/// first of them.
struct FaultProgress: Hashable {
    /// The progress of the repair since a fault has ended. The *old* values are those from before
    /// that end.
    struct Healing: Hashable {
        /// The old values that some node still lacks.
        let incompleteOldValues: [ValueStates.Entry]
        /// The latest time at which an old value has reached its last node; nil if none has done so
        /// since the end.
        let latestCompletion: Instant?
        /// The value that the map may follow to show the repair; nil if no value was incomplete.
        let exampleValue: ValueID?
        /// The arrival with which `exampleValue` got across a healed cut; nil if there is none.
        let arrivalAcrossCut: ValueArrivals.Arrival?
    }

    @Indirect private(set) var episode: FaultEpisode
    /// The number of values that faults have kept from nodes, over time.
    let curve: MissingCurve
    /// Nil if the latest change to the faults was the beginning of one.
    let healing: Healing?
    /// The time at which the oldest missing value was broadcast; nil if none is missing.
    let waitingSince: Instant?
    /// The number of values that are missing now.
    let missingCount: Int
    /// Those of them that have met no fault, and that the protocol itself has left out.
    let missingCountWithoutFault: Int
    /// True if the latest change to the faults is a command that has cut or healed links. Only then
    /// does playback pause to show its effect.
    let isByLinkCommand: Bool

    var spans: [FaultSpan] { episode.spans.all }
    var activeSpans: [FaultSpan] { episode.spans.active }

    /// False if the run had no value, or no time to spread one, before the first fault.
    var hasBaseline: Bool { !episode.earlierValues.isEmpty && episode.start > .zero }

    func isActive(_ kind: FaultSpan.Kind) -> Bool {
        activeSpans.contains { $0.kind == kind }
    }

    /// True if most of the missing values have met no fault.
    var isProtocolToBlame: Bool { 2 * missingCountWithoutFault > missingCount }

    /// The number of values that faults keep from nodes now. If the protocol has left out values
    /// too, it is capped at the present height of the `curve`, which counts only those of faults.
    var missingCountByFaults: Int {
        guard missingCountWithoutFault > 0 else { return missingCount }
        return min(missingCount - missingCountWithoutFault, curve.samples.last?.count ?? 0)
    }

    var hasRestart: Bool { spans.contains { $0.kind == .crash && !$0.isActive } }

    /// The kinds of the faults, without repetitions.
    var kinds: [FaultSpan.Kind] {
        FaultSpan.Kind.allCases.filter { kind in spans.contains { $0.kind == kind } }
    }

    /// The word for the faults in `before the cut` or `since the crash`.
    var noun: String {
        let nouns = Set(kinds.map(\.briefNoun))
        return nouns.count == 1 ? nouns.first ?? "" : "faults"
    }
}

extension FaultSpan.Kind {
    var noun: String {
        switch self {
        case .partition: "partition"
        case .cut: "cut"
        case .crash: "crash"
        case .pause: "pause"
        case .loss: "loss"
        case .delay: "delay"
        case .duplication: "duplication"
        }
    }

    /// The noun where there is little room.
    var briefNoun: String {
        switch self {
        case .partition: "cut"
        case .duplication: "fault"
        case .cut, .crash, .pause, .loss, .delay: noun
        }
    }
}
