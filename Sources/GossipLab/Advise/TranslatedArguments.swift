import ArgumentParser
import Engine
import Formats

/// The arguments of `advise`, with memberlist's names of settings translated to ours.
///
/// In a question about memberlist, its names take precedence over ours, so that a setting copied
/// from Consul's documentation works: `--gossip-interval` is the time between packets, not between
/// anti-entropy exchanges. The other commands keep our meaning, because stored scenarios rely on
/// it.
struct TranslatedArguments {
    private(set) var arguments: [String]
    /// Each translated option, with the spelling that the user gave.
    private var given: [(ours: String, own: String)] = []

    /// Throws a `ValidationError` for a configuration file, or for a memberlist setting that does
    /// not affect the question. Probe settings are accepted only if `isAboutFailureDetection`.
    init(_ arguments: [String], isAboutFailureDetection: Bool = false) throws {
        let arguments = try BareWord.insertingOptions(arguments)
        self.arguments = arguments
        try Self.refuseFiles(in: arguments)
        // The search knows the settings by the names of the table.
        let isExchange =
            Self.value(of: "--protocol", in: arguments).map {
                $0 == "none" || BareWord.gossipOptions(called: String($0)) != nil
            }
            ?? (Self.value(of: "--gossip-mode", in: arguments) != nil)
        for (index, word) in arguments.enumerated()
        where word.prefix(while: { $0 != "=" }) == "--fanout" {
            let name = isExchange ? "--gossip-fanout" : "--dissemination-fanout"
            self.arguments[index] = name + word.trimmingPrefix("--fanout")
            given.append((ours: name, own: "--fanout"))
        }
        guard Self.isAboutMemberlist(arguments) else { return }
        // Together with `--batch-interval`, `--gossip-interval` keeps our meaning: the anti-entropy
        // interval.
        let hasBatchInterval = Self.value(of: "--batch-interval", in: arguments) != nil
        for (index, word) in arguments.enumerated() where word.hasPrefix("-") {
            let option = String(word.prefix { $0 != "=" })
            if option == "--gossip-interval" && hasBatchInterval { continue }
            if isAboutFailureDetection, let name = MemberlistNames.probeSettingName(of: option) {
                self.arguments[index] = "--\(name)" + word.dropFirst(option.count)
                continue
            }
            guard !MemberlistNames.isOtherMemberlistOption(option) else {
                throw ValidationError(
                    "'\(option)' does not affect how fast changes spread. These do: "
                        + "--gossip-interval, --gossip-nodes, --retransmit-mult, "
                        + "--push-pull-interval and --rejoin-interval.")
            }
            guard let name = MemberlistNames.settingName(of: option), option != "--\(name)" else {
                continue
            }
            if name == "batch-interval", Self.hasZero(Self.value(of: option, in: arguments)) {
                throw ValidationError(
                    "'\(option)' must be above 0: in memberlist, 0 switches gossip off.")
            }
            self.arguments[index] = "--\(name)" + word.dropFirst(option.count)
            given.append((ours: "--\(name)", own: option))
        }
    }

    /// Returns the error with the names that the user gave.
    func restoringUserSpelling(_ error: ValidationError) -> ValidationError {
        ValidationError(restoringUserSpelling(error.message))
    }

    /// Returns `text` with the names that the user gave.
    func restoringUserSpelling(_ text: String) -> String {
        text.replacing(/--[a-z-]+/) { match in
            given.first { $0.ours == match.output }?.own ?? String(match.output)
        }
    }

    /// Throws a `ValidationError` if an argument looks like the configuration file of a program.
    private static func refuseFiles(in arguments: [String]) throws {
        var isValue = false
        for (index, word) in arguments.enumerated() {
            let isOption = word.hasPrefix("-")
            let isPath = word.first?.isNumber == false && word.contains { "./".contains($0) }
            let isFile =
                isOption ? word.drop { $0 == "-" }.hasPrefix("config") : index == 0 || isPath
            guard isValue || !MemberlistNames.isMemberlistProgram(word) else {
                throw ValidationError(
                    "the answer has a line for each program built on memberlist: "
                        + "leave '\(word)' out."
                )
            }
            if isFile, !isValue, !isOption, !isPath,
                let name = word.closestMatch(among: BareWord.allNames)
            {
                throw ValidationError("'\(word)' names nothing; did you mean '\(name)'?")
            }
            guard isValue || !isFile else {
                throw ValidationError(
                    "'\(word)': advise reads no configuration files. Give the cluster as "
                        + "--node-count, --latency and --rate, and its settings as "
                        + "--gossip-interval, --gossip-nodes, --retransmit-mult, "
                        + "--push-pull-interval and --rejoin-interval or, for failure detection, "
                        + "--probe-interval, --probe-timeout and --suspicion-mult.")
            }
            isValue = !isValue && Setting.takesNextWord(word)
        }
    }

    private static func isAboutMemberlist(_ arguments: [String]) -> Bool {
        if let rule = value(of: "--protocol", in: arguments)
            ?? value(of: "--dissemination", in: arguments)
        {
            return ["memberlist", "swim"].contains(rule)
        }
        if let preset = value(of: "--preset", in: arguments) {
            return preset.hasPrefix("memberlist")
        }
        return ["--gossip-mode", "--topology"].allSatisfy { value(of: $0, in: arguments) == nil }
    }

    /// Returns true if one of the times in a list is 0, with or without a unit.
    private static func hasZero(_ list: Substring?) -> Bool {
        (list ?? "").split(separator: ",").contains { time in
            let first = time.split(separator: "..").first ?? ""
            return OptionText.timeSpan(first, in: .milliseconds) == .zero
        }
    }

    /// Returns the value of an option; nil if it is not there.
    private static func value(of option: String, in arguments: [String]) -> Substring? {
        for (index, word) in arguments.enumerated() {
            if word == option { return arguments.dropFirst(index + 1).first?[...] ?? "" }
            if word.hasPrefix("\(option)=") { return word.dropFirst(option.count + 1) }
        }
        return nil
    }
}
