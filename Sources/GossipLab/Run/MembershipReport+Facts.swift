import Engine
import Formats
import Maelstrom
import Text

/// The results of the failure detector in one run, as facts of a report and as JSON.
extension MembershipReport {
    /// The maximum number of crashes that are listed, and also of false positives.
    private static let maxListedCount = 5

    var facts: [Fact] {
        var facts = Self.truncating(crashes.map(\.fact), called: "crashes")
        facts += Self.truncating(falsePositives.map(\.fact), called: "false positives")
        if falsePositives.isEmpty, !crashes.isEmpty {
            facts.append(Fact("false deaths", "no other node was declared dead"))
        }
        return facts
    }

    /// Returns the first of `facts`, and counts any others in a line such as `3 more crashes`.
    private static func truncating(_ facts: [Fact], called noun: String) -> [Fact] {
        let omittedCount = facts.count - maxListedCount
        guard omittedCount > 0 else { return facts }
        return facts.prefix(maxListedCount) + [Fact("", "\(omittedCount) more \(noun)")]
    }

    /// The results as JSON. Times are in milliseconds, and null for events that did not happen.
    var json: JSONValue {
        [
            "crashes": .array(crashes.map(\.json)),
            "false-alarms": .array(falsePositives.map(\.json)),
        ]
    }
}

extension MembershipReport.Crash {
    /// The stages that the detection has reached:
    ///
    ///     n3 crashed   suspected after 1.4 s, declared dead after 7.0 s; it was known
    ///                  to half after 7.2 s, 99 % after 7.6 s, all after 7.6 s
    fileprivate var fact: Fact {
        let name = "\(node) crashed"
        guard let timeToSuspicion else { return Fact(name, "nobody noticed") }

        let suspicion = "suspected after \(timeToSuspicion.secondsText)"
        guard let timeToDeclaration else { return Fact(name, "\(suspicion), never declared dead") }

        func afterOrNever(_ time: TimeSpan?) -> String {
            time.map { "after \($0.secondsText)" } ?? "never"
        }
        let declaration = "declared dead after \(timeToDeclaration.secondsText)"
        let spread =
            "half \(afterOrNever(timeUntilHalfKnow)), 99 % \(afterOrNever(timeUntilNearlyAllKnow)), "
            + "all \(afterOrNever(timeUntilAllKnow))"
        return Fact(name, "\(suspicion), \(declaration); it was known to \(spread)")
    }

    fileprivate var json: JSONValue {
        [
            "node": .string("\(node)"),
            "at": milliseconds(at.sinceStart),
            "suspected": milliseconds(timeToSuspicion),
            "declared": milliseconds(timeToDeclaration),
            "half": milliseconds(timeUntilHalfKnow),
            "99-percent": milliseconds(timeUntilNearlyAllKnow),
            "all": milliseconds(timeUntilAllKnow),
        ]
    }
}

extension MembershipReport.FalsePositive {
    /// The declaration of the death, and its refutation:
    ///
    ///     n3 lived     paused, and declared dead at 9.0 s by n7 and 2 others; alive again
    ///                  for all after 3.5 s
    fileprivate var fact: Fact {
        let pause = wasPaused ? "paused, and " : ""
        // `source` declared the death, and is one of the nodes that believed in it.
        let otherCount = believerCount - 1
        let others = otherCount == 0 ? "" : " and \(otherCount.withNoun("other"))"
        let declaration = "declared dead at \(at.sinceStart.secondsText) by \(source)\(others)"

        let refutation = duration.map { "alive again for all after \($0.secondsText)" }
        let ending = refutation ?? "some never saw a refutation"
        return Fact("\(node) lived", "\(pause)\(declaration); \(ending)")
    }

    fileprivate var json: JSONValue {
        [
            "node": .string("\(node)"),
            "at": milliseconds(at.sinceStart),
            "by": .string("\(source)"),
            "was-paused": .bool(wasPaused),
            "believer-count": JSONValue(believerCount),
            "duration": milliseconds(duration),
        ]
    }
}

private func milliseconds(_ span: TimeSpan?) -> JSONValue { JSONValue(span?.inMilliseconds) }

extension ProbeTraffic {
    /// The cost of the failure detector, such as `2.0 packets and 120 bytes per second per idle
    /// node`.
    var fact: Fact {
        Fact(
            "probes",
            "\(packetsPerSecond.fixed(1)) packets and \(bytesPerSecond.fixed(0)) bytes per "
                + "second per idle node")
    }

    var json: JSONValue {
        [
            "packets-per-second": JSONValue(packetsPerSecond),
            "bytes-per-second": JSONValue(bytesPerSecond),
        ]
    }
}
