/// The rule for a protocol that the user has written in a Python file, which `FileNode` runs.
extension DisseminationRule {
    /// Creates the rule that `file` defines. It starts without anti-entropy.
    package init(_ file: ProtocolFile) {
        // A setting called `validation` is the time for which a node checks a value, in seconds.
        let validationSeconds = min(max(0, file.number("validation") ?? 0), 1e9)
        let validationTime = TimeSpan.microseconds(Int64((validationSeconds * 1e6).rounded()))

        let hasRepairs = file.declarations?.repairVerbs.isEmpty == false
        let repair = hasRepairs ? Repair(name: "requests", scope: .recentValues) : nil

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
        let traits = ProtocolTraits(
            name: file.name, routing: .given, strategyType: { _ in FileNode.self }, file: file,
            sending: .init(decidesWhenToSend: true, validationTime: { _ in validationTime }),
            recovery: .init(partialRepair: { _ in repair }),
            tuning: .init(adoptDefaults: { $0.antiEntropy = nil }),
            reporting: .init(monitor: FileMonitor()), wording: wording)
        self.init(traits: traits)
    }
}
