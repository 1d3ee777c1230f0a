import ArgumentParser
import Engine
import Formats

/// The arguments of `advise`, with memberlist's names of settings translated to ours:
/// `-memberlist.gossip-interval=200ms` becomes `--batch-interval=200ms`.
///
/// In a question about memberlist, its names take precedence over ours, so that a setting copied
/// from Consul's documentation works: `--gossip-interval` is the time between packets, not between
/// anti-entropy exchanges, unless `--batch-interval` is given too. The other commands keep our
/// meaning, because stored scenarios rely on it.
struct TranslatedArguments {
    private(set) var arguments: [String]
    private var spellings: [(ours: String, users: String)] = []

    /// Throws a `ValidationError` for a configuration file, or for a memberlist setting that does
    /// not affect the question. Settings such as `--probe-interval` affect only a question about
    /// failure detection.
    init(_ arguments: [String], isAboutFailureDetection: Bool = false) throws {
        // A word without an option gets one first: `heap` becomes `--topology heap`.
        let original = try BareWord.insertingOptions(arguments)
        self.arguments = original
        try Self.refuseFiles(in: original)

        translateFanout(in: original)
        if Self.isAboutMemberlist(original) {
            try translateMemberlistNames(
                in: original, isAboutFailureDetection: isAboutFailureDetection)
        }
    }

    /// Replaces the shorthand in `--fanout 3`, because the search knows settings only by their full
    /// names. It means the peers of an anti-entropy round if only anti-entropy spreads values, and
    /// otherwise the peers to which a new value is sent.
    private mutating func translateFanout(in original: [String]) {
        let ours = Self.isAboutAntiEntropy(original) ? "--gossip-fanout" : "--dissemination-fanout"
        for (index, word) in original.enumerated() where Self.option(in: word) == "--fanout" {
            arguments[index] = Self.replacingOption(in: word, with: ours)
            spellings.append((ours: ours, users: "--fanout"))
        }
    }

    /// Replaces the options in arguments such as `--gossip_nodes 4` or `--push-pull-interval=10s`.
    private mutating func translateMemberlistNames(
        in original: [String], isAboutFailureDetection: Bool
    ) throws {
        let hasBatchInterval = Self.value(of: "--batch-interval", in: original) != nil

        for (index, word) in original.enumerated() where word.hasPrefix("-") {
            let option = Self.option(in: word)

            // Together with `--batch-interval`, `--gossip-interval` keeps our meaning: the
            // anti-entropy interval.
            if option == "--gossip-interval" && hasBatchInterval { continue }

            // `--probe_interval` becomes `--probe-interval`.
            if isAboutFailureDetection, let name = MemberlistNames.probeSettingName(of: option) {
                arguments[index] = Self.replacingOption(in: word, with: "--\(name)")
                continue
            }

            // A setting such as `-memberlist.bind-port`, or a probe setting in any other question.
            if MemberlistNames.isOtherMemberlistOption(option) {
                throw ValidationError(
                    "'\(option)' does not affect how fast changes spread. These do: "
                        + "--gossip-interval, --gossip-nodes, --retransmit-mult, "
                        + "--push-pull-interval and --rejoin-interval.")
            }

            // Options such as `--node-count`, and those that already have our name, stay.
            guard let name = MemberlistNames.settingName(of: option) else { continue }
            let ours = "--\(name)"
            guard option != ours else { continue }

            if name == "batch-interval", Self.hasZero(Self.value(of: option, in: original)) {
                throw ValidationError(
                    "'\(option)' must be above 0: in memberlist, 0 switches gossip off.")
            }
            arguments[index] = Self.replacingOption(in: word, with: ours)
            spellings.append((ours: ours, users: option))
        }
    }

    // MARK: Messages

    func restoringUserSpelling(_ error: ValidationError) -> ValidationError {
        ValidationError(restoringUserSpelling(error.message))
    }

    func restoringUserSpelling(_ text: String) -> String {
        text.replacing(/--[a-z-]+/) { match in
            let spelling = spellings.first { $0.ours == match.output }
            return spelling?.users ?? String(match.output)
        }
    }

    // MARK: Configuration files

    /// Throws a `ValidationError` if an argument looks like the configuration file of a program, or
    /// names a program. The values of options are exempt, as in `--latency-map maps/clouds.csv`.
    private static func refuseFiles(in arguments: [String]) throws {
        var isValueOfOption = false
        for (index, word) in arguments.enumerated() {
            if isValueOfOption {
                isValueOfOption = false
                continue
            }
            if let reason = reasonToRefuse(word, isFirst: index == 0) {
                throw ValidationError(reason)
            }
            isValueOfOption = Setting.takesNextWord(word)
        }
    }

    /// Returns the error message for `word`; nil if it is none of these:
    ///
    ///     consul                    a program
    ///     -config.file=mimir.yaml   an option for a configuration file
    ///     /etc/loki                 a path
    ///     agent                     another first word: a misspelled name, or else a file
    private static func reasonToRefuse(_ word: String, isFirst: Bool) -> String? {
        if MemberlistNames.isMemberlistProgram(word) {
            return "the answer has a line for each program built on memberlist: "
                + "leave '\(word)' out."
        }

        if word.hasPrefix("-") {
            let optionName = word.drop { $0 == "-" }
            return optionName.hasPrefix("config") ? refusal(ofFile: word) : nil
        }

        // A word such as `0.5` is a number, not a path.
        let startsWithDigit = word.first?.isNumber ?? false
        let isPath = !startsWithDigit && word.contains { $0 == "." || $0 == "/" }
        if isPath { return refusal(ofFile: word) }

        guard isFirst else { return nil }
        if let name = word.closestMatch(among: BareWord.allNames) {
            return "'\(word)' names nothing; did you mean '\(name)'?"
        }
        return refusal(ofFile: word)
    }

    private static func refusal(ofFile word: String) -> String {
        "'\(word)': advise reads no configuration files. Give the cluster as "
            + "--node-count, --latency and --rate, and its settings as "
            + "--gossip-interval, --gossip-nodes, --retransmit-mult, "
            + "--push-pull-interval and --rejoin-interval or, for failure detection, "
            + "--probe-interval, --probe-timeout and --suspicion-mult."
    }

    // MARK: Reading arguments

    /// Returns true for `--protocol memberlist`, `--protocol swim` or a preset such as
    /// `--preset memberlist-wan`, and if no option chooses a protocol.
    static func isAboutMemberlist(_ arguments: [String]) -> Bool {
        let protocolName =
            value(of: "--protocol", in: arguments) ?? value(of: "--dissemination", in: arguments)
        if let protocolName { return ["memberlist", "swim"].contains(protocolName) }

        if let preset = value(of: "--preset", in: arguments) {
            return preset.hasPrefix("memberlist")
        }

        let impliesOtherProtocol = ["--gossip-mode", "--topology"].contains {
            value(of: $0, in: arguments) != nil
        }
        return !impliesOtherProtocol
    }

    /// Returns true for `--protocol none`, for textbook gossip such as `--protocol push-pull`, and
    /// for a `--gossip-mode` without `--protocol`.
    private static func isAboutAntiEntropy(_ arguments: [String]) -> Bool {
        guard let name = value(of: "--protocol", in: arguments) else {
            return value(of: "--gossip-mode", in: arguments) != nil
        }
        let isTextbookGossip = BareWord.gossipOptions(called: String(name)) != nil
        return name == "none" || isTextbookGossip
    }

    /// Returns true if one of the times in a list such as `1s,0ms` is 0, with or without a unit. Of
    /// a range such as `0ms..500ms/50ms`, only the start counts.
    private static func hasZero(_ list: Substring?) -> Bool {
        guard let list else { return false }
        return list.split(separator: ",").contains { timeOrRange in
            let start = timeOrRange.split(separator: "..").first ?? ""
            return OptionText.timeSpan(start, in: .milliseconds) == .zero
        }
    }

    /// Returns the value in `--rate 20` or `--rate=20`; nil if the option is not there, and empty
    /// if nothing follows it.
    private static func value(of option: String, in arguments: [String]) -> Substring? {
        for (index, word) in arguments.enumerated() {
            if word == option {
                let isLast = index == arguments.count - 1
                return isLast ? "" : Substring(arguments[index + 1])
            }
            if word.hasPrefix("\(option)=") { return word.dropFirst(option.count + 1) }
        }
        return nil
    }

    /// Returns the `--rate` of `--rate=20`, or the whole word if it has no `=`.
    private static func option(in word: String) -> String { String(word.prefix { $0 != "=" }) }

    /// Returns `word` with another option, and with the same `=value` if it has one.
    private static func replacingOption(in word: String, with newOption: String) -> String {
        newOption + word.drop { $0 != "=" }
    }
}
