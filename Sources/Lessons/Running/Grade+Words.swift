package import Engine
import Formats
import Text

/// A condition of a puzzle's goal and its measured value in words: as a sentence or a summary for
/// the learner, and as a shortfall for the lesson's author.
extension Grade.Finding {
    /// The finding for a learner: `The diameter is 6, but must be at most 4.`
    package var sentence: String {
        let quantity = condition.quantity
        guard let value = readings[quantity] else {
            return "The \(quantity.noun) cannot be measured in this run."
        }

        let limit = condition.limit(in: readings)
        let requirement =
            condition.relation.words + quantity.valuePhrase(for: limit, distinctFrom: value)
        if isNeverReached {
            let fact = "A value never reaches some nodes."
            return isMet ? fact : "\(fact) The time must be \(requirement)."
        }

        let measured = quantity.valuePhrase(for: value, distinctFrom: limit)
        let fact = "The \(quantity.noun) is \(measured)"
        guard isMet else { return "\(fact), but must be \(requirement)." }
        if condition.relation == .equal { return "\(fact), as required." }
        return "\(fact), and must be \(requirement)."
    }

    /// The measured value in few words: `added links: 3`.
    package var summary: String {
        if isNeverReached { return "some nodes are never reached" }

        let quantity = condition.quantity
        let measured = quantity.valuePhrase(
            for: readings[quantity], distinctFrom: condition.limit(in: readings))
        return "\(quantity.title): \(measured)"
    }

    /// The value and its limit, as the author names them: `diameter 6, needs <= 4`.
    var shortfall: String {
        guard isNeverReached else { return condition.shortfall(in: readings) }
        let requirement = condition.requirementText(in: readings)
        return "\(summary), needs \(condition.quantity.text) \(requirement)"
    }

    /// True if the quantity is the time until nodes have a value, and they never do.
    private var isNeverReached: Bool {
        let metric = condition.quantity.metric
        // The section of the JSON report tells what a metric is about.
        let isPropagationTime = metric.isTime && metric.jsonPath.first == "propagation"
        return isPropagationTime && readings[condition.quantity] == .infinity
    }
}

extension Quantity {
    /// The title of the metric, with the time at which it is taken: `added links`, or
    /// `messages at 1.5 s`.
    package var title: String {
        guard let instant else { return metric.title }
        return "\(metric.title) at \(instant.sinceStart.inSeconds.compactText) s"
    }

    /// The title as the singular subject of a sentence:
    ///
    ///     diameter              diameter
    ///     added links           number of added links
    ///     mean hops             mean number of hops
    ///     bytes per broadcast   traffic per broadcast
    package var noun: String {
        // A single metric is its own only operand, unlike `max / median`.
        let isExpression = operands != [self]
        if isExpression { return "value of \(title)" }
        if metric.unit == .bytes { return title.replacing("bytes", with: "traffic") }
        if metric.isTime { return title }
        if title.hasPrefix("mean ") { return "mean number of " + title.dropFirst("mean ".count) }

        // A plural needs a singular noun before it: "share of" for a percentage, else "number of".
        let hasPluralWord = metric.title.split(separator: " ").contains { $0.last == "s" }
        guard hasPluralWord else { return title }
        return metric.unit == .share ? "share of \(title)" : "number of \(title)"
    }

    /// Returns `value` with its unit, such as `800 ms`, to follow "The … is". It has enough digits
    /// to tell it from `other`.
    package func valuePhrase(for value: Double?, distinctFrom other: Double? = nil) -> String {
        guard let value else { return "unknown" }
        guard value.isFinite else { return "infinite" }

        let text = metric.text(of: value, distinctFrom: other)
        guard metric.unit == .bytes else { return text }

        // Prefer a size with an SI prefix. But that is rounded, so if two different sizes would
        // look the same, give the number of bytes.
        guard let size = Self.roundedSize(value) else { return "\(text) bytes" }
        let isAmbiguous = other != value && other.flatMap(Self.roundedSize) == size
        return isAmbiguous ? "\(text) bytes" : size
    }

    /// Returns `bytes` with an SI prefix; nil if the number does not fit an `Int`.
    private static func roundedSize(_ bytes: Double) -> String? {
        Int(exactly: bytes.rounded())?.withSIPrefix("B")
    }
}

extension Condition.Relation {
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
