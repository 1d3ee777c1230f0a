package import ArgumentParser

/// The part of a command's help that the argument parser does not know: its examples, the
/// options that are worth showing first, and its own wording for shared options.
package struct ShortHelp: Sendable {
    /// Whole commands, which must work as they stand.
    package let examples: [String]
    /// The options that `--help` shows, without their dashes; nil for all.
    let shownOptionNames: [String]?
    /// True if the command takes the `ScenarioOptions`.
    let takesScenario: Bool
    /// The summaries of shared options whose meaning differs in this command, by name without
    /// dashes.
    let summaryOverrides: [String: String]
    /// The defaults of shared options that differ in this command, by name without dashes.
    let defaultOverrides: [String: String]

    /// The most common options of a scenario.
    package static let commonScenarioOptions = [
        "topology", "protocol", "fanout", "batch-interval", "node-count", "latency", "rate", "loss",
        "nemesis",
    ]

    package init(
        _ examples: [String], options: [String]? = nil, takesScenario: Bool = false,
        summaries: [String: String] = [:], defaults: [String: String] = [:]
    ) {
        self.examples = examples
        self.shownOptionNames = options
        self.takesScenario = takesScenario
        self.summaryOverrides = summaries
        self.defaultOverrides = defaults
    }
}

/// A command whose `--help` shows examples.
package protocol DocumentedCommand: ParsableCommand {
    static var shortHelp: ShortHelp { get }

    /// Returns the command's own advice for an `option` that it does not have, such as `--verbose`;
    /// nil if it has none.
    static func advice(forUnknownOption option: String) -> String?
}

extension DocumentedCommand {
    package static func advice(forUnknownOption option: String) -> String? { nil }
}
