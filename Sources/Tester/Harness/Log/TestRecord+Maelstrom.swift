import Checkers
import Engine
import Formats
import Maelstrom
import Text
import Workloads

/// The output that scripts written for Maelstrom expect.
extension TestRecord {
    /// The contents of `results.edn`: Maelstrom's parts in its layout.
    ///
    /// `workload` precedes `net`, which has a `lost-count` of messages that Maelstrom lacks.
    /// Scripts that take the first `:lost-count` thus get the checker's.
    var resultsEDNText: String {
        let (results, parts) = (json, ["stats", "availability", "workload", "net", "valid?"])
        return ResultsEDN(JSONValue(members: parts.map { ($0, results.value(at: $0) ?? .null) }))
            .text()
    }

    /// The contents of `jepsen.log`: the command, the mistakes, and Maelstrom's last lines.
    var jepsenLogText: String {
        let command = (["gossip-lab", "test"] + plan.commandLine).shellCommand
        let lines = mistakes.map { mistake in
            "\(mistake.at.sinceStart.inSeconds) s\tWARN\t\(mistake.sentence.onOneLine.terminalEscaped)"
        }
        return (["0.0 s\tINFO\tCommand line:", command] + lines + [maelstromClosingText])
            .joined(separator: "\n")
    }

    /// The lines with which Maelstrom ends: the results, and the verdict in a sentence.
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
