import Engine

/// A command that ends faults which were given no duration. In `--fault`, one with a target, such
/// as `restart n3`, ends the faults with exactly that target; any other, all that its verb undoes.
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

    func undoes(_ fault: Fault) -> Bool {
        let exactEnd = FaultEnd(of: fault)
        return switch (self, exactEnd) {
        case (.heal(nil), .heal): true
        // Unlike `==`, `isSame` equates `n1|n2` with `n2|n1`.
        case (.heal(let links?), .heal(let others?)): links.isSame(as: others)
        case (.restart(let target), .restart(let other)): target == nil || target == other
        case (.resume(let target), .resume(let other)): target == nil || target == other
        default: false
        }
    }

    /// The same verb without a target, which undoes as many faults as it can.
    var withoutTarget: FaultEnd {
        switch self {
        case .heal: .heal(nil)
        case .restart: .restart(nil)
        case .resume: .resume(nil)
        }
    }

    /// The verbs of the faults that `withoutTarget` undoes, for messages.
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
        case .heal(nil): "heal"
        case .heal(let links?): "heal \(links)"
        case .restart(nil): "restart"
        case .restart(let target?): "restart \(target)"
        case .resume(nil): "resume"
        case .resume(let target?): "resume \(target)"
        }
    }
}
