import ArgumentParser
import Engine
import Text

/// The limits for faults in a scenario: they may name only nodes in the cluster, and must begin
/// before its clients stop and end by then. An error quotes the fault, and says what to change:
///
///     --fault 'kill n9 at 2s' names n9, which does not exist: with '--node-count 5' nodes are n0
///     to n4.
struct FaultBounds {
    /// The number of nodes in the cluster; 1 or more.
    let nodeCount: Int
    /// The time at which clients stop; nil for never.
    let timeLimit: TimeSpan?
    /// The user's own names for the nodes, which replace `n0`, `n1` … in errors.
    var nodeNames = NodeNames()
    /// True if one side of the links is a percentage, as in `cut 4%|n3`. Its nodes are drawn at
    /// random, so it is no mistake if that side is empty, or equal to the other side.
    var hasPercentageEnd = false

    /// Throws a `ValidationError` with advice if `change` is outside the limits. A change has no
    /// time to check. `line` is its text, such as `kill n9`.
    func check(_ change: FaultChange, of line: String) throws {
        do {
            switch change {
            case .begin(let fault): try check(fault)
            case .end(let end): try check(end)
            }
        } catch {
            throw ValidationError("\(line) " + nodeNames.naming("\(error)"))
        }
    }

    /// Like `check(_:of:)`, but also checks the statement's times.
    func check(_ statement: FaultStatement) throws {
        do {
            switch statement.meaning {
            case .fault(let scheduled): try check(scheduled)
            case .end(let end, let time):
                try check(end)
                try checkEndTime(time, verb: "is", advice: "leave it out")
            }
        } catch {
            throw ValidationError("\(statement.optionText) " + nodeNames.naming("\(error)"))
        }
    }

    // The errors below lack their subject: `names n9, which …`. The two methods above put the
    // fault's text in front.

    private func check(_ scheduled: ScheduledFault) throws {
        var bounds = self
        bounds.hasPercentageEnd = scheduled.share != nil
        try bounds.check(scheduled.fault)

        try checkBeforeLimit(scheduled.start, verb: "begins", advice: "let it begin earlier")
        if let end = scheduled.end {
            try checkEndTime(end, verb: "ends", advice: "leave out its end")
        }
    }

    /// Like `checkBeforeLimit`, but accepts the time limit itself, at which all faults end anyway.
    private func checkEndTime(_ time: TimeSpan, verb: String, advice: String) throws {
        if time != timeLimit { try checkBeforeLimit(time, verb: verb, advice: advice) }
    }

    private func checkBeforeLimit(_ time: TimeSpan, verb: String, advice: String) throws {
        guard let timeLimit, time >= timeLimit else { return }
        throw ValidationError(
            "\(verb) too late: all faults end when clients stop, at \(timeLimit); \(advice), or "
                + "raise '--time-limit'.")
    }

    private func check(_ fault: Fault) throws {
        switch fault {
        case .partition(let kind):
            try checkNodeCount(atLeast: kind.smallestNodeCount, problem: "cuts no link")
            guard nodeCount <= kind.largestNodeCount else {
                throw ValidationError(
                    "does not work with \(nodeCount) nodes: '--node-count' must be at most "
                        + "\(kind.largestNodeCount) for \(kind.rawValue).")
            }
        case .cut(let links), .loss(let links, _), .duplication(let links, _), .clog(let links, _):
            try check(links)
            let hasNoDestination = links.destinations == .nodes(NodeSet())
            if hasNoDestination, !hasPercentageEnd {
                throw ValidationError("leaves no node on the other side: name fewer nodes.")
            }
        case .kill(let target), .pause(let target):
            if case .nodes(let group) = target { try check(group) }
            try checkNodeCount(atLeast: target.smallestNodeCount, problem: "affects no node")
        }
    }

    private func check(_ end: FaultEnd) throws {
        switch end {
        case .heal(let links?): try check(links)
        case .restart(.nodes(let group)?), .resume(.nodes(let group)?): try check(group)
        // These name no particular nodes.
        case .heal(nil), .restart, .resume: break
        }
    }

    private func check(_ links: LinkGroup) throws {
        try check(links.sources)
        try check(links.destinations)

        guard nodeCount > 1 else {
            throw ValidationError("needs links, and one node has none: raise '--node-count'.")
        }
        if links.isSelfLoop, !hasPercentageEnd {
            throw ValidationError(
                "names no link between two nodes: write '\(links.sources)|*' for "
                    + "those between \(links.sources) and the others.")
        }
    }

    private func check(_ group: NodeGroup) throws {
        guard case .nodes(let nodes) = group,
            let missing = nodes.first(where: { $0.index >= nodeCount })
        else { return }

        let existing = nodeCount == 1 ? "the only node is n0" : "nodes are n0 to n\(nodeCount - 1)"
        throw ValidationError(
            "names \(missing), which does not exist: with '--node-count \(nodeCount)' \(existing).")
    }

    private func checkNodeCount(atLeast smallestNodeCount: Int, problem: String) throws {
        guard nodeCount >= smallestNodeCount else {
            throw ValidationError(
                "\(problem) in a cluster of \(nodeCount): '--node-count' must be "
                    + "\(smallestNodeCount) or more.")
        }
    }
}

extension PartitionKind {
    /// The size of the smallest cluster in which a partition of this kind blocks a link.
    fileprivate var smallestNodeCount: Int {
        switch self {
        case .one, .majority: 2
        case .majoritiesRing: 3
        case .minorityThird: 4
        }
    }
}

extension NodeTarget {
    /// The size of the smallest cluster in which this target has at least one node.
    fileprivate var smallestNodeCount: Int {
        switch self {
        case .nodes, .subset, .one, .majority: 1
        case .minority: 2
        case .minorityThird: 4
        }
    }
}
