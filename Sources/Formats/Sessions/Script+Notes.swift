import Engine

/// Notes on commands that may not do what was meant, such as a `resume` of a node that was killed.
///
/// A typed `--do` line is refused for a `slip`. A stored run or a lesson only gets the note.
extension Script {
    /// Returns the notes for a run of `scenario`, at most one on each of these:
    ///
    /// 1. A cut such as `n0-n9|*`, which looks like a partition into two sides. But `*` includes
    ///    the ten nodes, so each of them is isolated.
    /// 2. An edit of a random topology.
    /// 3. A `heal`, `restart` or `resume` that is *idle*, because it ends no fault.
    /// 4. A load for clients that are off.
    func notes(in scenario: Scenario) -> [String] {
        let isolationNote = timedFixedCommands.map(\.command).isolationNote(in: scenario)
        let editNote = randomTopologyNote(in: scenario)
        let endNote = idleEndNote(in: scenario)
        let idleClientsNote = scenario.idleClientsNote(on: timedFixedCommands)
        return [isolationNote, editNote, endNote, idleClientsNote].compactMap(\.self)
    }

    /// Returns the note on a command that names the nodes or links to recover, but leaves them as
    /// they are, such as `resume n3` after `kill n3`. A plain `heal` may just be a precaution.
    func slip(in scenario: Scenario) -> String? { idleEndNote(in: scenario, onlyForTargets: true) }

    /// The commands that are the same in every run.
    private var timedFixedCommands: [TimedLiveCommand] {
        steps.compactMap { step in
            if case .fixed(let command) = step.command { (step.instant, command) } else { nil }
        }
    }

    /// Returns a note on the first edit of a random topology; nil if there is none.
    ///
    ///     the topology is random, so 'link n0 n1' has no effect with seeds that draw this link
    private func randomTopologyNote(in scenario: Scenario) -> String? {
        for step in steps {
            // Only an edit of a random topology is an `.edit`; any other is a `.fixed` command.
            guard case .edit(let edit) = step.command else { continue }

            let command = scenario.commandText(for: edit)
            let draw = edit.addsLink ? "draw" : "do not draw"
            return "the topology is random, so '\(command)' has no effect with "
                + "seeds that \(draw) this link"
        }
        return nil
    }

    /// Returns a note on the first `heal`, `restart` or `resume` that ends nothing; nil if there is
    /// none. For `kill n3@1s resume n3@2s`, the note is:
    ///
    ///     'resume' at 2s ends nothing: after a kill, use 'restart'
    private func idleEndNote(in scenario: Scenario, onlyForTargets: Bool = false) -> String? {
        var openFaults: [Fault] = []
        // A command may be meant for a scheduled or random fault, unless it names links.
        var hasOtherFaults = scenario.hasFaults

        for step in steps {
            // One `restart` may stand for a command to each node, so a step is judged as a whole.
            let before = openFaults
            for command in step.command.resolved(in: scenario) {
                if case .change(.nemesis) = command { hasOtherFaults = true }
                openFaults = command.applied(to: openFaults, nodeCount: scenario.nodeCount)

                let isChecked = !onlyForTargets || step.command.namesTargets
                guard isChecked, let verb = command.endingVerb else { continue }
                if !hasOtherFaults, let latest = before.last, !before.contains(where: verb.undoes) {
                    let fitting = FaultEnd(of: latest).withoutTarget
                    return "'\(verb)' at \(step.instant.secondsText)s ends nothing: after a "
                        + "\(fitting.faultVerbs), use '\(fitting)'"
                }

                // `heal LINKS` ends only the faults that commands have begun on exactly its links.
                if case .healLinks(let links) = command,
                    !before.contains(where: FaultEnd.heal(links).undoes)
                {
                    let faultsOfLinks = before.filter(\.isOfLinks)
                    return Self.note(
                        on: .heal(links), at: step.instant, among: faultsOfLinks, in: scenario)
                }
            }
        }
        return nil
    }

    /// Returns a note such as:
    ///
    ///     'heal n1|n2@2s' ends nothing: no earlier command has left a fault on these links
    private static func note(
        on heal: FaultEnd, at instant: Instant, among openFaults: [Fault], in scenario: Scenario
    ) -> String {
        let command = scenario.disambiguatingNodeNames("\(heal)")
        let advice =
            openFaults.isEmpty
            ? "no earlier command has left a fault on these links"
            : "give exactly the links of a fault, or 'heal' alone for all faults of links"
        return "'\(command)@\(instant.secondsText)s' ends nothing: \(advice)"
    }
}

extension ScriptCommand {
    /// True if the command lists its nodes or links, and leaves no choice to the seed.
    fileprivate var namesTargets: Bool {
        switch self {
        case .fixed(let command): command != .heal
        case .restart(let group, nil), .resume(let group, nil): group != .everyone
        default: false
        }
    }
}

extension ClusterCommand {
    /// Returns the faults that are open after this command, given those before it. A kill or a
    /// pause of random nodes stays open, because it is not known which nodes it has struck.
    fileprivate func applied(to faults: [Fault], nodeCount: Int) -> [Fault] {
        func remaining(_ group: NodeGroup, without node: NodeID) -> NodeTarget? {
            var nodes = group.nodes(nodeCount: nodeCount)
            nodes.remove(node)
            return nodes.isEmpty ? nil : .nodes(.nodes(nodes))
        }

        switch self {
        case .strike(let fault): return faults + [fault]
        // In the simulator, a new partition replaces the earlier cuts and partitions.
        case .partition(let kind): return faults.filter { !$0.isCut } + [.partition(kind)]
        case .heal: return faults.filter { !$0.isOfLinks }
        case .healLinks(let links): return faults.filter { !FaultEnd.heal(links).undoes($0) }
        case .restart(let node):
            return faults.compactMap { fault in
                guard case .kill(.nodes(let group)) = fault else { return fault }
                return remaining(group, without: node).map(Fault.kill)
            }
        case .resume(let node):
            return faults.compactMap { fault in
                guard case .pause(.nodes(let group)) = fault else { return fault }
                return remaining(group, without: node).map(Fault.pause)
            }
        case .broadcast, .change, .message: return faults
        }
    }

    /// The command's verb without a target, if it is `heal`, `restart` or `resume`; otherwise nil.
    fileprivate var endingVerb: FaultEnd? {
        switch self {
        case .heal, .healLinks: .heal(nil)
        case .restart: .restart(nil)
        case .resume: .resume(nil)
        case .strike, .partition, .broadcast, .change, .message: nil
        }
    }
}
