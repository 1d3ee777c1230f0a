import ArgumentParser
package import Engine
import Text

/// Quantities as people write them: `max`, `reached of pull at 1.5`, `max / median`.
///
/// A lesson may run several clusters side by side, and `scenes` are their names. A metric must then
/// say which cluster it means, as in `of pull`. With a single cluster, it must not. The default,
/// `[""]`, is a single cluster without a name.
extension Quantity {
    /// Parses a metric, or arithmetic on metrics, such as `2 * rounds of push`. Throws a
    /// `ValidationError` that says what would be right.
    package init(parsing text: String, sceneNames scenes: [String] = [""]) throws {
        let term = try TermParser.parse(text: text, sceneNames: scenes)
        guard let quantity = term.asQuantity(text.trimmed) else {
            throw ValidationError("'\(text.trimmed)' has no metric: use one, such as 'max'")
        }
        self = quantity
    }

    /// Returns true if `text` is a quantity. A constant such as `2 * 3` is none.
    package static func canParse(_ text: String, sceneNames scenes: [String]) -> Bool {
        guard let term = try? TermParser.parse(text: text, sceneNames: scenes, suggestsNames: false)
        else { return false }
        return !term.isConstant
    }

    /// Parses a metric with an optional cluster and time. `@` is short for `at`.
    ///
    ///     reached of pull at 1.5
    init(singleMetric text: String, sceneNames scenes: [String]) throws {
        let text = text.trimmed
        let words = text.replacing("@", with: " at ").split(separator: " ")
        let metric = try Metric.named(String(words.first ?? ""))

        // The qualifiers are the words after the metric: `of pull at 1.5`. The time comes last,
        // unless the 'at' is part of a cluster's name, as in `of push at once`.
        var qualifiers = Array(words.dropFirst())
        var instant: Instant?
        let endsWithSceneName = scenes.contains(Self.sceneName(in: qualifiers))
        if !endsWithSceneName, let indexOfAt = qualifiers.lastIndex(of: "at") {
            let isSetting = metric.subject == .settings
            guard !isSetting else {
                throw ValidationError(
                    "a setting is taken at the start: write '\(text)' without a time")
            }
            instant = try Instant(text: qualifiers[(indexOfAt + 1)...].joined())
            qualifiers.removeSubrange(indexOfAt...)
        }

        guard let scene = Self.sceneIndex(namedBy: qualifiers, among: scenes) else {
            let endings = scenes.count > 1 ? scenes.map { " of \($0)" } : ["", " at 1.5"]
            let forms = endings.map { "'\(metric.name)\($0)'" }
            throw ValidationError("'\(text)' must be " + forms.joined(separator: " or "))
        }
        self.init(metric, scene: scene, at: instant, text: text)
    }

    /// Returns the index of the cluster in `words` such as `of pull`; nil if they name none. A
    /// single cluster is named by no words at all.
    private static func sceneIndex(namedBy words: [Substring], among scenes: [String]) -> Int? {
        if scenes.count == 1 { return words.isEmpty ? 0 : nil }

        guard words.first == "of" else { return nil }
        return scenes.firstIndex(of: sceneName(in: words))
    }

    /// Returns `words` without the first, which stands for the `of`: `n = 40` for `of n = 40`.
    private static func sceneName(in words: [Substring]) -> String {
        words.dropFirst().joined(separator: " ")
    }
}
