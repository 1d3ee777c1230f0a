import Drawing
import Engine
import Text

/// The two sentences of the answer to a fault: its `effect`, and the `repair`.
///
///     while values are missing   who misses them     what will bring them, or that nothing will
///     once none is missing       who got them late   what has brought them
struct FaultStory {
    private let faults: FaultProgress
    private let context: ActionContext
    private let missing: [ValueStates.Entry]

    init(_ faults: FaultProgress, in context: ActionContext) {
        self.faults = faults
        self.context = context
        missing = context.cluster.snapshot.missingEntries
    }

    private var snapshot: ClusterSnapshot { context.cluster.snapshot }
    private var spreading: BroadcastProtocol { snapshot.scenario.broadcastProtocol }
    private var late: LateDeliveries { faults.episode.late }
    private var isBuiltInFlood: Bool { spreading.rule.floods && !context.cluster.runsOwnCode }

    /// True if no fault is active, and no value that met one is still under way.
    private var isOver: Bool {
        faults.activeSpans.isEmpty && faults.healing?.incompleteOldValues.isEmpty == true
    }

    /// True if every node has been down or paused. Clients then had to wait, or failed.
    private var hasStoppedAllNodes: Bool {
        let outages = faults.spans.filter { $0.kind == .crash || $0.kind == .pause }
        return outages.reduce(NodeSet()) { $0.union($1.nodes) }.count == snapshot.nodeStates.count
    }

    // MARK: The effect

    var effect: [String] {
        if !missing.isEmpty { return Shortfall(missingIn: snapshot).wordings }
        if !late.values.isEmpty { return Shortfall(late, in: snapshot).wordings }

        guard snapshot.nodeStates.contains(.running) else { return ["No node is running."] }

        let running = faults.isActive(.crash) ? "running " : ""
        let hasMetValue = faults.episode.periods.changed.propagation.count > 0
        guard isOver || hasMetValue else {
            return ["No \(running)node is missing a value.", "No value is missing."]
        }

        // Only a flood has due times that would show any delay. A crash costs a node its values.
        let short = "Nothing is missing or late."
        guard isBuiltInFlood, !faults.isActive(.crash), !hasStoppedAllNodes else {
            return ["No \(running)node is missing a value, and none was late.", short]
        }

        let verdict = isOver ? "The \(faults.noun) did no harm" : "No harm so far"
        return ["\(verdict): no value is missing, and none was late.", short]
    }

    // MARK: The repair

    /// The second sentence. Its longest wording begins with what the fault does.
    var repair: [String] {
        guard let cause else { return repairAlone }

        // After the cause, a pronoun would seem to refer to something in it.
        let clauses = repairClauses { "the \($0) value\($1 == 1 ? "" : "s")" }
        guard let longest = clauses.first else { return ["\(cause)."] }

        // Where nothing repairs the loss, the reason for that matters more than the cause.
        return (isHopeless || faults.isProtocolToBlame ? [] : ["\(cause); \(longest)."])
            + repairAlone
    }

    /// The second sentence for a single row, in which advice has no room; nil if there is no need.
    var lastResortRepair: String? { isHopeless ? "Nothing repairs that." : nil }

    private var isHopeless: Bool {
        RepairProspect.isHopeless(for: missing, after: faults, in: context.cluster)
    }

    var repairAlone: [String] {
        repairClauses { _, count in count.valuePronoun }.map(\.asSentence)
    }

    /// Returns the clause on the repair. `name` gives the words for a number of values in a state.
    private func repairClauses(name: (_ state: String, _ count: Int) -> String) -> [String] {
        guard missing.isEmpty else {
            let them = name("missing", missing.count)
            return RepairProspect(of: missing, called: them, after: faults, in: context).clauses
        }
        return late.values.isEmpty ? [] : finishedRepair(of: name("late", late.values.count))
    }

    /// The start of a sentence on what the fault does; nil if that explains nothing now. With
    /// several kinds of fault, it is not known which of them has cost the values.
    private var cause: String? {
        guard faults.kinds.count == 1 else { return nil }
        let forgetsValues = context.cluster.forgetsValuesInCrash
        guard let span = faults.activeSpans.last else {
            return faults.hasRestart && forgetsValues ? "A node restarts without its values" : nil
        }

        return switch span.kind {
        case .partition: "The cut drops messages between the sides"
        case .cut: "The cut drops messages on its links"
        case .crash where forgetsValues: "A crashed node loses its values and forwards nothing"
        case .crash: "A crashed node forwards nothing"
        case .pause: "Messages wait at a paused node"
        case .loss: "The network drops messages at random"
        case .delay: "Messages take longer on the slow links"
        case .duplication: "Some messages arrive twice"
        }
    }

    /// Returns the clause on what has brought `them`, the late values, and how long after the
    /// faults.
    private func finishedRepair(of them: String) -> [String] {
        // A means that has brought only a few values is not worth naming.
        var means: [String] = []
        if late.repairShare >= 0.2 { means.append(spreading.nameOfPastRepairs) }
        if late.repairShare <= 0.8 { means.append(forwardingName) }

        let subject = means.joined(separator: " and ")
        let fact = "\(subject) brought \(them)"
        let mainMeans = late.repairShare >= 0.5 ? spreading.nameOfPastRepairs : forwardingName
        let brief = means.count > 1 ? "mostly \(mainMeans) brought \(them)" : fact
        guard isOver, let latest = late.latestAt, latest > faults.episode.changedAt else {
            return [fact, brief]
        }

        let time = (latest - faults.episode.changedAt).briefText.unbroken
        let end = faults.spans.count == 1 ? faults.kinds[0].endNoun : "faults"
        let long = "\(fact), finishing \(time) after the \(end)"
        return late.repairShare >= 0.5
            ? [long, "\(mainMeans) finished \(time) later", brief] : [long, brief]
    }

    /// The name for the ordinary messages that have brought values late.
    private var forwardingName: String {
        guard isBuiltInFlood else { return "later messages" }
        let kinds = faults.kinds
        return kinds.contains(.pause) || kinds.contains(.delay) ? "delayed messages" : "detours"
    }
}

extension FaultSpan.Kind {
    fileprivate var endNoun: String {
        switch self {
        case .partition, .cut: "healing"
        case .crash: "restart"
        case .pause, .loss, .delay, .duplication: "\(noun)'s end"
        }
    }
}

extension String {
    fileprivate var asSentence: String { "\(withCapitalInitial)." }
}

extension BroadcastProtocol {
    /// The word for what has made the repairs so far. With two kinds, it may have been either.
    var nameOfPastRepairs: String { hasGossip && partialRepair != nil ? "repairs" : repairName }
}
