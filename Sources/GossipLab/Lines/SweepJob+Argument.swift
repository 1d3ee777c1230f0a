import ArgumentParser
import Engine
import Formats
import Maelstrom

/// A *job*, which is one run of a sweep, as the value of `--job`. `gossip-lab sweep --list-jobs`
/// prints one for each run:
///
///     id=9f2c…:combinations=2:seeds=42..61:arguments=+--topology+grid,heap:run=5
///
/// The fields are the job's JSON members, and `+` begins each element of a list. Special characters
/// are percent-encoded, so the word needs no shell quotes. `xargs` would strip such quotes, and
/// `$(sed -n 5p jobs)` would leave them in the word.
extension SweepJob {
    /// The job as one word.
    var argument: String {
        let withoutEmptyLists = members.filter { $0.value != [] }
        let fields = withoutEmptyLists.map { "\($0.key)=\(Self.fieldText(of: $0.value))" }
        return fields.joined(separator: ":")
    }

    private static func fieldText(of value: JSONValue) -> String {
        switch value {
        case .array(let elements): elements.map { "+" + fieldText(of: $0) }.joined()
        case .string(let string): string.percentEncoded(keeping: "-,/")
        default: value.description
        }
    }

    /// Parses a `word` in the form of `argument`. Throws a `ValidationError` if it is none.
    init(argument word: String) throws {
        let members = word.split(separator: ":").map(Self.member(inField:))
        guard let job = SweepJob(JSONValue(members: members)) else {
            throw ValidationError("it must be as 'gossip-lab sweep --list-jobs' has printed it")
        }

        // The job has the sweep's goals and chart axes as text. Parse them only to report mistakes.
        _ = try SweepCriteria(parsing: job.outline.criteria)
        self = job
    }

    /// Parses a number (`run=5`), a text (`seeds=42..61`) or a list (`arguments=+--rate+1,2`).
    private static func member(inField field: Substring) -> (String, JSONValue) {
        let key = String(field.prefix { $0 != "=" })
        let text = field.dropFirst(key.count + 1)
        let isNumber = ["combinations", "run"].contains(key)
        if isNumber {
            // A null makes the whole job invalid.
            guard let number = Int(text) else { return (key, .null) }
            return (key, JSONValue(number))
        }

        // A list begins with `+`, so its first piece is empty, and is dropped.
        let pieces = text.split(separator: "+", omittingEmptySubsequences: false)
            .map { JSONValue.string($0.percentDecoded) }
        let isList = pieces.count > 1
        return (key, isList ? .array(Array(pieces.dropFirst())) : pieces[0])
    }
}
