import Engine
import Formats

/// The arguments of a sweep, in a form that another command can repeat.
extension Array where Element == String {
    /// Returns the arguments with the contents of each input of the `combinations` that cannot be
    /// read again. For example, `--topology ring,/dev/fd/63` becomes `--topology ring,graph:…`.
    func withInlineInputs(of combinations: [Scenario]) -> [String] {
        ["topology", "latency-map", "link-latency"].compactMap { Setting.named($0) }
            .reduce(self) { $0.replacingValues(of: $1, with: $1.inlineValues(in: combinations)) }
    }

    private func replacingValues(of setting: Setting, with inline: [String: String]) -> [String] {
        guard !inline.isEmpty else { return self }
        let option = "--\(setting.name)"
        let separator: Character = setting.hasCommas ? ";" : ","
        func replaced(_ list: Substring) -> String {
            list.split(separator: separator).map { inline[String($0)] ?? String($0) }
                .joined(separator: String(separator))
        }

        // The words before the first option are short for '--topology' and the like.
        let bareCount = prefix { !$0.hasPrefix("--") }.count
        return enumerated().map { index, word in
            if word.hasPrefix("\(option)=") {
                return "\(option)=" + replaced(word.dropFirst(option.count + 1))
            }
            let isValue = index < bareCount || self[..<index].last == option
            return isValue ? replaced(word[...]) : word
        }
    }
}

extension Setting {
    /// Returns the contents of the setting's inputs that cannot be read again, by their names. A
    /// name that stands for different contents, such as a column of two graphs, is left out.
    fileprivate func inlineValues(in combinations: [Scenario]) -> [String: String] {
        var values: [String: Set<String>] = [:]
        for scenario in combinations {
            guard let argument = scenario.fileArgument(of: name) else { continue }
            let typed = scenario.text(of: name)
            guard argument != typed else { continue }
            // A comma would separate the values of a list.
            values[typed, default: []].insert(argument.replacing(",", with: "%2C"))
        }
        return values.filter { $1.count == 1 }.compactMapValues(\.first)
    }
}
