import ArgumentParser
import Engine
import Text

/// The faults that several `--fault` options describe together, each with its end.
struct FaultSchedule {
    /// The faults, sorted by start time; ties keep the order given.
    private(set) var faults: [ScheduledFault] = []

    /// Creates a schedule from `statements`. Their order matters only if they have the same time.
    ///
    /// Throws a `ValidationError` if an end has no fault to end.
    init(_ statements: [FaultStatement]) throws {
        var ends: [(statement: FaultStatement, end: FaultEnd, time: TimeSpan)] = []
        for statement in statements {
            switch statement.meaning {
            case .fault(let fault): faults.append(fault)
            case .end(let end, let time): ends.append((statement, end, time))
            }
        }
        faults.sort { $0.start < $1.start }
        for (statement, end, time) in ends.sorted(by: { $0.time < $1.time }) {
            let ended = openFaults(at: time).filter { end.undoes(faults[$0].fault) }
            guard !ended.isEmpty else { throw nothingToEnd(statement, end, time) }
            for index in ended { faults[index].end = time }
        }
    }

    /// Returns the indices of the faults that begin before `time` and have no end yet.
    private func openFaults(at time: TimeSpan) -> [Int] {
        faults.indices.filter { faults[$0].end == nil && faults[$0].start < time }
    }

    private func nothingToEnd(
        _ statement: FaultStatement, _ end: FaultEnd, _ time: TimeSpan
    ) -> ValidationError {
        let open = openFaults(at: time).map { faults[$0] }
        let ofSameKind = open.filter { end.withoutTarget.undoes($0.fault) }
        guard ofSameKind.isEmpty else {
            return ValidationError(
                "\(statement.optionText) ends nothing: \(Self.advice(toEnd: ofSameKind, at: time))."
            )
        }

        let advice =
            open.isEmpty
            ? "leave it out, or begin such a fault earlier, without 'for' or 'until'"
            : Self.advice(toEnd: open, at: time)
        return ValidationError(
            "\(statement.optionText) ends nothing: no \(end.faultVerbs) without an end of its own "
                + "is in force at \(time); \(advice).")
    }

    private static func advice(toEnd faults: [ScheduledFault], at time: TimeSpan) -> String {
        let statements = faults.map { scheduled in
            let end = FaultEnd(of: scheduled.fault)
            // The seed chooses the nodes of a share, so an end cannot name them.
            return "'\(scheduled.share == nil ? end : end.withoutTarget) at \(time)'"
        }
        let shown = statements.listed(atMost: 3, separator: " or ")
        return "end the faults in force at \(time) by \(shown)"
    }
}

/// The limits for faults in a scenario: they may name only nodes in the cluster, and must begin and
/// end before its clients stop.
struct FaultBounds {
    /// The number of nodes in the cluster; 1 or more.
    let nodeCount: Int
    /// The time at which clients stop; nil for never.
    let timeLimit: TimeSpan?
    /// The names of the nodes in errors.
    var nodeNames = NodeNames()
    /// True if the seed chooses one end of the links, which may then be empty, or the other end.
    var hasShare = false

    /// Throws a `ValidationError` with advice if the `change` that `line` makes at once is outside
    /// the limits.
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

    /// Throws a `ValidationError` with advice if `statement` is outside the limits.
    func check(_ statement: FaultStatement) throws {
        do {
            switch statement.meaning {
            case .fault(let fault):
                var bounds = self
                bounds.hasShare = fault.share != nil
                try bounds.check(fault.fault)
                try check(fault.start, "begins", advice: "let it begin earlier")
                if let end = fault.end, end != timeLimit {
                    try check(end, "ends", advice: "leave out its end")
                }
            case .end(let end, let time):
                try check(end)
                if time != timeLimit { try check(time, "is", advice: "leave it out") }
            }
        } catch {
            throw ValidationError("\(statement.optionText) " + nodeNames.naming("\(error)"))
        }
    }

    // These throw the rest of a sentence that begins with the wrong statement.

    private func check(_ time: TimeSpan, _ verb: String, advice: String) throws {
        guard let timeLimit, time >= timeLimit else { return }
        throw ValidationError(
            "\(verb) too late: all faults end when clients stop, at \(timeLimit); \(advice), or "
                + "raise '--time-limit'.")
    }

    private func check(_ fault: Fault) throws {
        switch fault {
        case .partition(let kind):
            try check(smallestNodeCount: kind.smallestNodeCount, "cuts no link")
            guard nodeCount <= kind.largestNodeCount else {
                throw ValidationError(
                    "does not work with \(nodeCount) nodes: '--node-count' must be at most "
                        + "\(kind.largestNodeCount) for \(kind.rawValue).")
            }
        case .cut(let links), .loss(let links, _), .duplication(let links, _), .clog(let links, _):
            try check(links)
            if links.destinations == .nodes(NodeSet()), !hasShare {
                throw ValidationError("leaves no node on the other side: name fewer nodes.")
            }
        case .kill(let target), .pause(let target):
            if case .nodes(let group) = target { try check(group) }
            try check(smallestNodeCount: target.smallestNodeCount, "affects no node")
        }
    }

    private func check(_ end: FaultEnd) throws {
        switch end {
        case .heal(let links?): try check(links)
        case .restart(.nodes(let group)?), .resume(.nodes(let group)?): try check(group)
        case .heal(nil), .restart, .resume: break
        }
    }

    private func check(_ links: LinkGroup) throws {
        try check(links.sources)
        try check(links.destinations)
        guard nodeCount > 1 else {
            throw ValidationError("needs links, and one node has none: raise '--node-count'.")
        }
        if links.isSelfLoop, !hasShare {
            throw ValidationError(
                "names no link between two nodes: write '\(links.sources)|*' for "
                    + "those between \(links.sources) and the others.")
        }
    }

    private func check(_ group: NodeGroup) throws {
        guard case .nodes(let nodes) = group,
            let missing = nodes.first(where: { $0.index >= nodeCount })
        else { return }
        let last = nodeCount == 1 ? "the only node is n0" : "nodes are n0 to n\(nodeCount - 1)"
        throw ValidationError(
            "names \(missing), which does not exist: with '--node-count \(nodeCount)' \(last).")
    }

    private func check(smallestNodeCount: Int, _ problem: String) throws {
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
