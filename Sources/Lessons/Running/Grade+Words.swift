package import Engine
import Formats
import Text

/// The conditions of a puzzle's goal in words.
extension Grade.Finding {
    /// The finding for a learner: `The diameter is 6, but must be at most 4.`
    package var sentence: String {
        let (quantity, limit) = (condition.quantity, condition.limit(in: readings))
        guard let value = readings[quantity] else {
            return "The \(quantity.noun) cannot be measured in this run."
        }
        let bound = condition.relation.words + quantity.valuePhrase(for: limit, distinctFrom: value)
        guard !isNeverReached else {
            return "A value never reaches some nodes."
                + (isMet ? "" : " The time must be \(bound).")
        }
        let demand =
            !isMet
            ? "but must be \(bound)"
            : condition.relation == .equal ? "as required" : "and must be \(bound)"
        return
            "The \(quantity.noun) is \(quantity.valuePhrase(for: value, distinctFrom: limit)), \(demand)."
    }

    /// The measured side in few words: `added links: 3`.
    package var summary: String {
        let quantity = condition.quantity
        let value = quantity.valuePhrase(
            for: readings[quantity], distinctFrom: condition.limit(in: readings))
        return isNeverReached ? "some nodes are never reached" : "\(quantity.title): \(value)"
    }

    /// Both sides, with the names that the author wrote: `diameter 6, needs <= 4`.
    var shortfall: String {
        guard isNeverReached else { return condition.shortfall(in: readings) }
        return
            "\(summary), needs \(condition.quantity.text) \(condition.requirementText(in: readings))"
    }

    /// True if the quantity is the time until nodes have a value, and they never do.
    private var isNeverReached: Bool {
        let metric = condition.quantity.metric
        return metric.isTime && metric.jsonPath.first == "propagation"
            && readings[condition.quantity] == .infinity
    }
}

extension Quantity {
    /// The title of the metric, with the time at which it is taken: `added links`.
    package var title: String {
        metric.title + (instant.map { " at \($0.sinceStart.inSeconds.compactText) s" } ?? "")
    }

    /// The title as the singular subject of a sentence: `number of added links`, `diameter`.
    package var noun: String {
        guard operands == [self] else { return "value of \(title)" }
        if metric.unit == .bytes { return title.replacing("bytes", with: "traffic") }
        if title.hasPrefix("mean ") { return "mean number of " + title.dropFirst(5) }
        let isPlural =
            !metric.isTime && metric.title.split(separator: " ").contains { $0.last == "s" }
        return (!isPlural ? "" : metric.unit == .share ? "share of " : "number of ") + title
    }

    /// Returns `value` as it follows "is", with enough digits to tell it from `other`.
    package func valuePhrase(for value: Double?, distinctFrom other: Double? = nil) -> String {
        guard let value else { return "unknown" }
        guard value.isFinite else { return "infinite" }
        let text = metric.text(of: value, distinctFrom: other)
        guard metric.unit == .bytes else { return text }
        let size = { (bytes: Double) in Int(exactly: bytes.rounded())?.withSIPrefix("B") }
        let isAmbiguous = other != value && other.flatMap(size) == size(value)
        return (isAmbiguous ? nil : size(value)) ?? "\(text) bytes"
    }
}

extension Condition.Relation {
    /// The words before the limit.
    fileprivate var words: String {
        switch self {
        case .atMost: "at most "
        case .atLeast: "at least "
        case .below: "below "
        case .above: "above "
        case .equal: ""
        case .near: "about "
        }
    }
}
