import Engine

/// The notes on commands of `--do` that may not do what was meant. They are no errors, because
/// stored lines must keep their runs.
extension Script {
    /// Returns the notes for a run of `scenario`.
    func notes(in scenario: Scenario) -> [String] {
        var named: [LiveCommand] = []
        var editNote: String?
        for step in steps {
            if case .fixed(let command) = step.command { named.append(command) }
            if case .edit(let edit) = step.command, editNote == nil {
                editNote =
                    "the topology is random, so '\(scenario.commandText(for: edit))' has no effect with "
                    + "seeds that \(edit.addsLink ? "draw" : "do not draw") this link"
            }
        }
        let idleEndNote = wrongVerbNote(in: scenario) ?? idleHealNote(in: scenario)
        return [named.isolationNote(in: scenario), editNote, idleEndNote].compactMap(\.self)
    }

    /// Returns a note on the first `heal`, `restart` or `resume` that follows only faults of other
    /// kinds, as in `kill n3@1s resume n3@2s`; nil if there is none.
    private func wrongVerbNote(in scenario: Scenario) -> String? {
        // The command may be meant for a scheduled or random fault.
        guard !scenario.hasFaults else { return nil }

        // The verbs that would end the faults so far.
        var fitting: [FaultEnd] = []
        for step in steps {
            for command in step.command.resolved(in: scenario) {
                let verb: FaultEnd
                switch command {
                case .strike(let fault):
                    fitting.append(FaultEnd(of: fault).withoutTarget)
                    continue
                case .partition:
                    fitting.append(.heal(nil))
                    continue
                case .change(.nemesis): return nil
                case .heal, .healLinks: verb = .heal(nil)
                case .restart: verb = .restart(nil)
                case .resume: verb = .resume(nil)
                case .broadcast, .change, .message: continue
                }

                if let latest = fitting.last, !fitting.contains(verb) {
                    return "'\(verb)' at \(step.instant.secondsText)s ends nothing: after a "
                        + "\(latest.faultVerbs), use '\(latest)'"
                }
            }
        }
        return nil
    }

    /// Returns a note on the first `heal LINKS` that ends nothing; nil if there is none.
    ///
    /// Such a command ends only the faults that commands have begun on exactly its links.
    private func idleHealNote(in scenario: Scenario) -> String? {
        var open: [Fault] = []
        for step in steps {
            for command in step.command.resolved(in: scenario) {
                switch command {
                case .strike(let fault) where fault.isOfLinks: open.append(fault)
                case .partition(let kind):
                    open.removeAll(where: \.isCut)
                    open.append(.partition(kind))
                case .heal: open = []
                case .healLinks(let links):
                    let end = FaultEnd.heal(links)
                    guard open.contains(where: end.undoes) else {
                        return Self.note(on: end, at: step.instant, among: open, in: scenario)
                    }
                    open.removeAll(where: end.undoes)
                default: break
                }
            }
        }
        return nil
    }

    private static func note(
        on end: FaultEnd, at instant: Instant, among open: [Fault], in scenario: Scenario
    ) -> String {
        let command = "\(scenario.disambiguatingNodeNames("\(end)"))@\(instant.secondsText)s"
        let advice =
            open.isEmpty
            ? "no earlier command has left a fault on these links"
            : "give exactly the links of a fault, or 'heal' alone for all faults of links"
        return "'\(command)' ends nothing: \(advice)"
    }
}
