import Engine

/// Notes on commands that may not do what was meant, such as a `resume` of a node that was killed.
///
/// A *script* is the timed commands of `--do`, such as `kill n3@1s resume n3@2s`. The notes are not
/// errors, because command lines that people have saved must still run.
///
/// `step.command.resolved(in:)` gives a step's commands for one run: it chooses the nodes of
/// `kill 30%`, for example. A `.strike` begins a fault, and a `FaultEnd` is the `heal`, `restart`
/// or `resume` that ends it.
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
        let idleEndNote = wrongVerbNote(in: scenario) ?? idleHealNote(in: scenario)
        let idleClientsNote = scenario.idleClientsNote(on: timedFixedCommands)
        return [isolationNote, editNote, idleEndNote, idleClientsNote].compactMap(\.self)
    }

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

    /// Returns a note on the first `heal`, `restart` or `resume` that follows only faults of other
    /// kinds; nil if there is none. For `kill n3@1s resume n3@2s`, the note is:
    ///
    ///     'resume' at 2s ends nothing: after a kill, use 'restart'
    ///
    /// Scheduled or random faults rule the note out, since the command may be meant for them.
    private func wrongVerbNote(in scenario: Scenario) -> String? {
        guard !scenario.hasFaults else { return nil }

        // The verbs that would end the faults so far: `restart` for a kill, `resume` for a pause,
        // and `heal` for a fault of links.
        var fittingVerbs: [FaultEnd] = []
        for step in steps {
            for command in step.command.resolved(in: scenario) {
                // This command configures the nemesis, the source of random faults. Any later
                // command may be meant for those faults, so there is no note.
                if case .change(.nemesis) = command { return nil }

                if let fault = command.startedFault {
                    fittingVerbs.append(FaultEnd(of: fault).withoutTarget)
                }

                guard let verb = command.endingVerb else { continue }
                if let latest = fittingVerbs.last, !fittingVerbs.contains(verb) {
                    // `faultVerbs` names the faults that `latest` ends: "kill" for `restart`.
                    return "'\(verb)' at \(step.instant.secondsText)s ends nothing: after a "
                        + "\(latest.faultVerbs), use '\(latest)'"
                }
            }
        }
        return nil
    }

    /// Returns a note on the first `heal LINKS` that ends nothing; nil if there is none.
    ///
    /// Such a command ends only the faults that commands have begun on exactly its links. For
    /// example, `heal n1|n2@2s` ends nothing after `cut n1|*@1s`.
    private func idleHealNote(in scenario: Scenario) -> String? {
        // The faults of links that have begun and not ended.
        var openFaults: [Fault] = []
        for step in steps {
            for command in step.command.resolved(in: scenario) {
                switch command {
                case .strike(let fault) where fault.isOfLinks:
                    openFaults.append(fault)
                case .partition(let kind):
                    // In the simulator, a new partition replaces the earlier cuts and partitions.
                    openFaults.removeAll(where: \.isCut)
                    openFaults.append(.partition(kind))
                case .heal:
                    openFaults = []
                case .healLinks(let links):
                    let heal = FaultEnd.heal(links)
                    guard openFaults.contains(where: heal.undoes) else {
                        return Self.note(
                            on: heal, at: step.instant, among: openFaults, in: scenario)
                    }
                    openFaults.removeAll(where: heal.undoes)
                default:
                    break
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
        // Use the nodes' own names if `n1` could be mistaken for the name of another node.
        let command = scenario.disambiguatingNodeNames("\(heal)")
        let advice =
            openFaults.isEmpty
            ? "no earlier command has left a fault on these links"
            : "give exactly the links of a fault, or 'heal' alone for all faults of links"
        return "'\(command)@\(instant.secondsText)s' ends nothing: \(advice)"
    }
}

extension LiveCommand {
    /// The fault that the command begins; nil if it begins none.
    fileprivate var startedFault: Fault? {
        switch self {
        case .strike(let fault): fault
        case .partition(let kind): .partition(kind)
        default: nil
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
