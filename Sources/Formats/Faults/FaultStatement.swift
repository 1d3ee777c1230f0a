import Engine

/// A parsed `--fault` option, with its text.
struct FaultStatement: Hashable {
    /// The effect of a statement.
    enum Meaning: Hashable {
        /// Begins a fault, which may have an end of its own.
        case fault(ScheduledFault)
        /// Ends earlier faults at this time since the start of the run.
        case end(FaultEnd, at: TimeSpan)
    }

    /// The statement as the user wrote it.
    let text: String
    /// The effect on the run.
    let meaning: Meaning

    /// True if the statement is a command that takes effect at once, without a time.
    let isImmediate: Bool

    /// The statement for error messages: as a command-line option, or as typed into the dashboard.
    var option: String { isImmediate ? text : "--fault '\(text)'" }
}

extension FaultStatement {
    /// Creates the statement that describes `fault`, including its end.
    init(_ fault: ScheduledFault) {
        self.init(text: "\(fault)", meaning: .fault(fault), isImmediate: false)
    }
}

/// A statement that ends open-ended faults: those with one target, or all that its verb can undo.
enum FaultEnd: Hashable {
    /// Undoes cuts, losses, duplication and clogs of exactly these links; nil for all links,
    /// partitions included.
    case heal(LinkGroup?)
    /// Undoes the kills that have exactly this target; nil for all kills.
    case restart(NodeTarget?)
    /// Undoes the pauses that have exactly this target; nil for all pauses.
    case resume(NodeTarget?)

    /// Creates the end that undoes `fault` and as little else as possible.
    init(of fault: Fault) {
        switch fault {
        case .partition: self = .heal(nil)
        case .cut(let links), .loss(let links, _), .duplication(let links, _), .clog(let links, _):
            self = .heal(links)
        case .kill(let target): self = .restart(target)
        case .pause(let target): self = .resume(target)
        }
    }

    /// Returns true if this end undoes `fault`.
    func undoes(_ fault: Fault) -> Bool {
        switch (self, FaultEnd(of: fault)) {
        case (.heal(let links?), .heal(let others?)): links.isSame(as: others)
        case (.heal(let links), .heal): links == nil
        case (.restart(let target), .restart(let other)): target == nil || target == other
        case (.resume(let target), .resume(let other)): target == nil || target == other
        default: false
        }
    }

    /// The same verb without a target, which undoes as many faults as it can.
    var everywhere: FaultEnd {
        switch self {
        case .heal: .heal(nil)
        case .restart: .restart(nil)
        case .resume: .resume(nil)
        }
    }

    /// The verbs of the faults that `everywhere` undoes.
    var faultVerbs: String {
        switch self {
        case .heal: "cut, partition, loss, duplicate or clog"
        case .restart: "kill"
        case .resume: "pause"
        }
    }
}

extension FaultEnd: CustomStringConvertible {
    /// The end as users write it, without its time: `heal n3|*`, `restart`.
    var description: String {
        switch self {
        case .heal(let links): "heal" + (links.map { " \($0)" } ?? "")
        case .restart(let target): "restart" + (target.map { " \($0)" } ?? "")
        case .resume(let target): "resume" + (target.map { " \($0)" } ?? "")
        }
    }
}
