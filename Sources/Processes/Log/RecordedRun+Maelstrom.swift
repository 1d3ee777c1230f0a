import Histories
import Maelstrom
import Settings

/// The texts that other people's scripts expect after a test.
extension RecordedRun {
    /// The contents of `results.edn`: Maelstrom's parts in its order and layout.
    var resultsText: String {
        let (results, parts) = (json, ["stats", "availability", "net", "workload", "valid?"])
        return JSONValue(members: parts.map { ($0, results.value(at: $0) ?? .null) }).edn(at: 0)
    }

    /// The contents of `jepsen.log`: the command, the mistakes, and Maelstrom's last lines.
    var logText: String {
        let command = (["gossip-lab", "test"] + plan.commandLine).map(\.shellWord)
            .joined(separator: " ")
        let lines = mistakes.map { mistake in
            "\(mistake.at.sinceStart.inSeconds) s\tWARN\t\(mistake.brief)"
        }
        return (["0.0 s\tINFO\tCommand line:", command] + lines + [lastLines])
            .joined(separator: "\n")
    }

    /// The lines with which Maelstrom ends: the results, and the verdict in a sentence.
    package var lastLines: String { "\(resultsText)\n\n\n\(closingSentence)" }

    private var closingSentence: String {
        guard isJudged else { return failure ?? ends.first ?? "The test was ended early." }
        return switch verdict.validity {
        case .valid: "Everything looks good! ヽ(‘ー`)ノ"
        case .invalid: "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻"
        case .unknown: "Errors occurred during analysis, but no anomalies found. ಠ~ಠ"
        }
    }
}

/// Values in Clojure's notation, as Maelstrom writes its results: `{:valid? true}`.
extension JSONValue {
    /// The width of lines in Maelstrom's files. Brackets and commas at the end may exceed it.
    private static let lineWidth = 70
    /// The keys whose lists have square brackets.
    private static let vectors: Set = ["range", "acceptable", "failures"]

    /// Returns the value as text that begins in `column`. If it is too long for a line, each
    /// element has one of its own; without a column, nothing is.
    func edn(at column: Int? = nil, isVector: Bool = false) -> String {
        if let column {
            let line = edn(isVector: isVector)
            if column + line.utf8.count <= Self.lineWidth { return line }
        }
        let gap = column.map { "\n" + String(repeating: " ", count: $0 + 1) } ?? " "
        switch self {
        case .null: return "nil"
        // The only verdict that is a word.
        case .string("unknown"): return ":unknown"
        case .bool, .number, .string: return description
        case .array(let elements):
            let texts = elements.map { $0.edn(at: column.map { $0 + 1 }, isVector: isVector) }
            let text = texts.joined(separator: gap)
            return isVector ? "[\(text)]" : "(\(text))"
        case .object(let object):
            let texts = object.members.map { member in
                let key = Self.edn(key: member.key)
                let value = member.value.edn(
                    at: column.map { $0 + key.utf8.count + 2 },
                    isVector: Self.vectors.contains(member.key))
                return "\(key) \(value)"
            }
            return "{\(texts.joined(separator: "," + gap))}"
        }
    }

    /// Returns the key as a keyword, if it can be one. Shares such as 0.5 are numbers.
    private static func edn(key: String) -> String {
        if Double(key) != nil { return key }
        let isKeyword = key.wholeMatch(of: /[A-Za-z*+!_?-][\w*+!?.#-]*/) != nil
        return isKeyword ? ":\(key)" : JSONValue.string(key).description
    }
}
