extension DisseminationRule {
    /// Creates the rule that `file` defines. A switch to this rule turns anti-entropy off.
    package init(_ file: ProtocolFile) {
        // By convention, a setting called `validation` is the time in seconds for which a node
        // checks a value before forwarding it. The cap keeps the microseconds within an `Int64`.
        let maxSeconds = 1e9
        let validationSeconds = min(max(0, file.numericSetting("validation") ?? 0), maxSeconds)
        let validationTime = TimeSpan.microseconds(Int64((validationSeconds * 1e6).rounded()))

        // A file may declare verbs whose messages bring values that were missed. Reports call that
        // repair "requests", and expect it to recover only recent values.
        let repairVerbs = file.declarations?.repairVerbs ?? []
        let repair = repairVerbs.isEmpty ? nil : Repair(name: "requests", scope: .recentValues)

        let wording = ProtocolTraits.Wording(
            summary: file.declarations?.summary ?? "",
            settingsPhrase: { _ in
                let className = file.declarations?.className ?? ""
                var phrase = className.isEmpty ? "" : " (class \(className))"
                if !file.settings.isEmpty {
                    phrase += " with " + file.assignments.joined(separator: " ")
                }
                return phrase
            })
        // The file's own code decides when to send, so batching has no effect on it.
        let traits = ProtocolTraits(
            name: file.name, routing: .scenarioTopology, strategyType: { _ in FileNode.self },
            file: file,
            sending: .init(decidesWhenToSend: true, validationTime: { _ in validationTime }),
            recovery: .init(partialRepair: { _ in repair }),
            tuning: .init(adoptDefaults: { $0.antiEntropy = nil }),
            reporting: .init(monitor: FileMonitor()), wording: wording)
        self.init(traits: traits)
    }
}
