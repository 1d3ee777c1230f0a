import Checkers
import Engine
import Formats
import Maelstrom
import Text
import Workloads

/// The output that scripts written for Maelstrom expect: the files `results.edn` and `jepsen.log`,
/// and a last line such as `Everything looks good! …`.
extension TestRecord {
    /// The contents of `results.edn`: the members of our JSON results that Maelstrom also has, in
    /// Clojure's notation.
    ///
    /// Both `workload` and `net` have a `:lost-count`: of values and of messages. Maelstrom has
    /// only the count in `workload`, so `workload` comes first for scripts that take the first
    /// match.
    var resultsEDNText: String {
        let results = json
        let keys = ["stats", "availability", "workload", "net", "valid?"]
        let members = keys.map { key in (key, results.value(at: key) ?? .null) }
        return ResultsEDN(JSONValue(members: members)).text()
    }

    var jepsenLogText: String {
        let command = (["gossip-lab", "test"] + plan.commandLine).shellCommand

        var lines = ["0.0 s\tINFO\tCommand line:", command]
        for mistake in mistakes {
            let sentence = mistake.sentence.onOneLine.terminalEscaped
            lines.append("\(mistake.at.sinceStart.inSeconds) s\tWARN\t\(sentence)")
        }
        lines.append(maelstromClosingText)
        return lines.joined(separator: "\n")
    }

    package var maelstromClosingText: String { "\(resultsEDNText)\n\n\n\(closingSentence)" }

    private var closingSentence: String {
        guard isJudged else { return failure ?? nodeExits.first ?? "The test was ended early." }
        return switch verdict.validity {
        case .valid: "Everything looks good! ヽ(‘ー`)ノ"
        case .invalid: "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻"
        case .unknown: "Errors occurred during analysis, but no anomalies found. ಠ~ಠ"
        }
    }
}
