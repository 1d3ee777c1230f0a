import ArgumentParser
import Engine
import Formats
import Text

/// A quantity that placeholders and conditions can name, such as `max` or `diameter`.
package struct Measure: Hashable, Sendable {
    enum Unit: Sendable {
        case count
        case number
        /// A number with two decimals, as the map shows the estimates of push-sum.
        case estimate
        case milliseconds
        /// A share from 0 to 1.
        case share
    }

    /// The thing that is measured.
    enum Subject: Sendable {
        case run
        /// A run with a failure detector, whose member lists must be sampled.
        case detector
        case graph
        /// The moves of an attempt at a puzzle.
        case moves
    }

    package let name: String
    let unit: Unit
    let subject: Subject
    /// Returns the value; nil if there is nothing to measure, and infinity for never.
    let value: @Sendable (Sample) -> Double?

    package static func == (left: Measure, right: Measure) -> Bool { left.name == right.name }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// Returns `value` with its unit: `800 ms`, `18 %`, `1,240`.
    package func text(of value: Double?) -> String {
        guard let value else { return "–" }
        guard value.isFinite else { return unit == .milliseconds ? "never" : "infinite" }
        switch unit {
        case .count where value == value.rounded(): return value.whole
        case .count, .number: return Self.rounded(value, digits: value < 1 ? 3 : 1)
        case .estimate: return Self.rounded(value, digits: 2)
        case .share: return Self.rounded(value * 100, digits: value < 0.02 ? 2 : 1) + " %"
        case .milliseconds:
            return value < 3_000
                ? value.whole + " ms" : Self.rounded(value / 1_000, digits: 1) + " s"
        }
    }

    /// Like `text(of:)`, but with more digits if `other` would look the same although it differs.
    package func text(of value: Double?, beside other: Double?) -> String {
        guard let value, let other, abs(value - other) > 1e-9, text(of: value) == text(of: other)
        else { return text(of: value) }
        let suffix = unit == .milliseconds ? " ms" : unit == .share ? " %" : ""
        return Self.rounded(unit == .share ? value * 100 : value, digits: 6) + suffix
    }

    /// Returns the number with at most `digits` decimals, and without zeros at the end.
    private static func rounded(_ value: Double, digits: Int) -> String {
        guard abs(value) < 1e12 else { return "\(value)" }
        var text = value.fixed(digits, isGrouped: true)
        while text.last == "0" { text.removeLast() }
        return text.last == "." ? String(text.dropLast()) : text
    }

    /// Returns the value in `text`, such as `800ms` or `5%`; nil if it is not one of this measure.
    func value(in text: String) -> Double? {
        // A comma separates thousands. A decimal comma must not be mistaken for that.
        let groups = text.filter { $0 != " " }.split(separator: ",")
        guard groups.dropFirst().allSatisfy({ $0.prefix(while: \.isNumber).count == 3 }) else {
            return nil
        }
        let text = groups.joined()[...]
        switch unit {
        case .milliseconds:
            return text == "never" ? .infinity : OptionText.span(text)?.inMilliseconds
        case .share: return OptionText.share(text)
        case .count, .number, .estimate:
            let bytes = name == "bytes/op" ? OptionText.bytes(text).map(Double.init) : nil
            return bytes ?? Double(text).flatMap { $0 >= 0 && $0 < 1e12 ? $0 : nil }
        }
    }

    /// An example of a value.
    var example: String { unit == .milliseconds ? "800ms" : unit == .share ? "5%" : "20" }
}

extension Measure {
    /// Returns the measure called `name`, or throws a `ValidationError` that lists all.
    static func named(_ name: String) throws -> Measure {
        let word = name.lowercased()
        if let measure = all.first(where: { $0.name == word }) { return measure }
        let names = all.map(\.name)
        let similar = names.first { name.hasPrefix($0) || $0.hasPrefix(name + "-") }
        let advice =
            similar.map { "; did you mean '\($0)'?" } ?? ": use \(names.joined(separator: ", "))"
        throw ValidationError(
            "there is no measure '\(name.shortened(to: 30))'"
                + name.suggestion(among: names, or: advice))
    }

    /// All measures. The guide on lessons explains each.
    package static let all: [Measure] = ofGoals + ofRun + ofDetector + ofGraph + ofMoves

    /// The metrics of `--goal`, except those of failure detection.
    private static let ofGoals: [Measure] =
        GoalText.metrics.filter { !$0.metric.isAboutFailureDetection }.map { name, metric in
            let unit: Unit = metric.isTime ? .milliseconds : metric == .residue ? .share : .number
            return Measure(name, unit) { metric.value(in: $0.outcome) }
        }

    private static let ofRun: [Measure] = [
        Measure("reached-share", .share) { $0.report.epidemic.reachedShare },
        Measure("latency", .milliseconds) { RunFigure.propagation(share: 1).value(in: $0.report) },
        Measure("stable-median", .milliseconds) {
            RunFigure.stable(share: 0.5).value(in: $0.report)
        },
        Measure("stable-max", .milliseconds) { RunFigure.stable(share: 1).value(in: $0.report) },
        Measure("msgs/value", .number) { $0.report.traffic.messagesPerBroadcast },
        Measure("messages") { $0.report.traffic.serverSendCount },
        Measure("redundant") { $0.report.traffic.deliveredCopies - $0.report.traffic.usefulCopies },
        Measure("operations") { $0.report.traffic.operationCount },
        Measure("values") { $0.holders.count },
        Measure("reached") { $0.holders.last?.count },
        Measure("unreached") { sample in
            let holders = sample.holders
            return sample.run.liveNodes.count { node in holders.contains { !$0.contains(node) } }
        },
        Measure("missing") { sample in
            let live = sample.run.liveNodes
            return sample.holders.count { !live.allSatisfy($0.contains) }
        },
        Measure("mean", .estimate) { $0.report.epidemic.averaging?.mean },
        Measure("estimate", .estimate) { $0.report.epidemic.averaging?.limit },
        Measure("error", .share) { $0.report.epidemic.averaging?.latest?.error },
    ]

    private static let ofDetector: [Measure] = [
        Measure("suspected", of: .detector) { $0.membership?.doubts.suspects.count },
        Measure("dead", of: .detector) { $0.membership?.doubts.dead.count },
        Measure("sides", of: .detector) { $0.membership.map { max(1, $0.sides.count) } },
        Measure("suspicions", of: .detector) { $0.detector?.suspects.count },
        Measure("false-deaths", of: .detector) { $0.detector?.falseDeaths.count },
        Measure("first-suspicion", .milliseconds, of: .detector) { $0.detector?.firstSuspicion },
        Measure("first-death", .milliseconds, of: .detector) { $0.detector?.firstDeath },
        Measure("detect", .milliseconds, of: .detector) { $0.detector?.detectionTime },
    ]

    private static let ofGraph: [Measure] = [
        Measure("nodes", of: .graph) { $0.graph.nodeCount },
        Measure("links", of: .graph) { $0.graph.linkCount },
        Measure("diameter", .count, of: .graph) {
            $0.hops.map { Double($0.diameter) } ?? .infinity
        },
        Measure("mean-hops", .number, of: .graph) {
            $0.hops?.meanHops ?? .infinity
        },
        Measure("min-degree", of: .graph) { $0.graph.degrees.min() },
        Measure("max-degree", of: .graph) { $0.graph.degrees.max() },
        Measure("cut-vertices", of: .graph) { $0.graph.cutVertices.count },
        Measure("bridges", of: .graph) { $0.graph.bridges.count },
    ]

    private static let ofMoves: [Measure] = [
        Measure("added-links", of: .moves) { $0.moves.addedLinks },
        Measure("removed-links", of: .moves) { $0.moves.removedLinks },
        Measure("drops", of: .moves) { $0.moves.drops },
        Measure("crashes", of: .moves) { $0.moves.crashes },
    ]

    private init(
        _ name: String, _ unit: Unit, of subject: Subject = .run,
        _ value: @escaping @Sendable (Sample) -> Double?
    ) {
        self.init(name: name, unit: unit, subject: subject, value: value)
    }

    private init(
        _ name: String, of subject: Subject = .run, count: @escaping @Sendable (Sample) -> Int?
    ) {
        self.init(name, .count, of: subject) { count($0).map(Double.init) }
    }
}
