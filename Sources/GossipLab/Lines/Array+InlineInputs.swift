import Engine
import Formats

/// The arguments of a sweep, in a form that another command can repeat.
///
/// An input that cannot be read again, such as a pipe, is written *inline*: its contents take the
/// place of its name. For example, `--topology ring,/dev/fd/63` becomes `--topology ring,graph:…`.
extension Array where Element == String {
    /// Returns the arguments with inputs inline, where needed. Their contents come from the
    /// `combinations`, which have already read them.
    func withInlineInputs(of combinations: [Scenario]) -> [String] {
        var arguments = self
        for settingName in ["topology", "latency-map", "link-latency"] {
            guard let setting = Setting.named(settingName) else { continue }
            let contentsByName = setting.inlineContents(in: combinations)
            arguments = arguments.replacingValues(of: setting, with: contentsByName)
        }
        guard arguments != self else { return self }

        // An inline input lacks the headings that select a column, or say that it has round trips.
        let optionCount = arguments.prefix { $0 != "--do" }.count
        arguments.insert(contentsOf: optionsFromHeadings(of: combinations), at: optionCount)
        return arguments
    }

    /// Returns the options that all `combinations` have from their files, and not from arguments.
    private func optionsFromHeadings(of combinations: [Scenario]) -> [String] {
        var options: [String] = []
        let columns = Set(combinations.map { $0.fileArgument(of: "link-latency") })
        if !contains(where: { $0.hasPrefix("--link-latency") }), columns.count == 1,
            case let latencies?? = columns.first
        {
            options += ["--link-latency", latencies.replacing(",", with: "%2C")]
        }

        let areHalved = combinations.allSatisfy {
            $0.network.latencyMap?.isRoundTrip ?? $0.network.linkLatencies?.isRoundTrip ?? false
        }
        if areHalved, !contains("--round-trip") { options.append("--round-trip") }
        return options
    }

    /// Replaces names in the lists of `setting`, in any of three spellings: `--topology=ring,-`,
    /// `--topology ring,-`, or `ring,-` before the first option. The name `-` is standard input.
    private func replacingValues(of setting: Setting, with contentsByName: [String: String])
        -> [String]
    {
        guard !contentsByName.isEmpty else { return self }
        let option = "--\(setting.name)"
        // If a single value may have commas, semicolons separate the values.
        let separator: Character = setting.valuesContainCommas ? ";" : ","

        func inlined(_ list: Substring) -> String {
            let names = list.split(separator: separator).map(String.init)
            return names.map { contentsByName[$0] ?? $0 }.joined(separator: String(separator))
        }

        // The words before the first option are short for '--topology' and the like.
        let bareWordCount = prefix { !$0.hasPrefix("--") }.count
        return enumerated().map { index, word in
            if word.hasPrefix("\(option)=") {
                return "\(option)=" + inlined(word.dropFirst(option.count + 1))
            }
            let followsOption = self[..<index].last == option
            let isList = index < bareWordCount || followsOption
            return isList ? inlined(word[...]) : word
        }
    }
}

extension Setting {
    /// Returns the contents of the setting's inputs that cannot be read again, by the names that
    /// were typed for them: `["/dev/fd/63": "graph:…"]`.
    ///
    /// A name is left out if it stands for different contents in different combinations. For
    /// example, `--link-latency delay` names a column, which differs between two graph files.
    fileprivate func inlineContents(in combinations: [Scenario]) -> [String: String] {
        var contentsByName: [String: Set<String>] = [:]
        for scenario in combinations {
            // `argument` is the input's name if it can be read again, and otherwise its contents.
            guard let argument = scenario.fileArgument(of: self.name) else { continue }
            let typedName = scenario.text(of: self.name)
            let isInline = argument != typedName
            guard isInline else { continue }

            // Percent-encode commas, which would otherwise separate the values of a list.
            contentsByName[typedName, default: []].insert(argument.replacing(",", with: "%2C"))
        }
        return contentsByName.compactMapValues { contents in
            contents.count == 1 ? contents.first : nil
        }
    }
}
