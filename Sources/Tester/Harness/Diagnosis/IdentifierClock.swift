import Engine
import Maelstrom

/// A clock whose time occurs in all identifiers, such as the milliseconds in `"n0-1700000000040"`.
///
/// The identifiers are those that nodes give to clients in the workload `unique-ids`. A *tick* is
/// one unit of the clock.
struct IdentifierClock {
    enum Unit: String, CaseIterable {
        case second, millisecond, microsecond, nanosecond

        var name: String { rawValue }

        var ticksPerSecond: Double {
            switch self {
            case .second: 1
            case .millisecond: 1e3
            case .microsecond: 1e6
            case .nanosecond: 1e9
            }
        }
    }

    private struct Stamp {
        let call: CompletedCall
        let ticks: Int
        /// The name of the node, followed by the identifier without the timestamp.
        let nodeAndRest: String

        /// A number above a billion is taken for a timestamp, not a counter.
        private static var maxCounter: Int { 1_000_000_000 }

        /// Takes the first timestamp in an identifier such as `"n0-1700000000040"`.
        init?(_ identifier: IssuedIdentifier) {
            let text = identifier.value.description
            let numbers = text.split { !$0.isNumber }
            guard let digits = numbers.first(where: { (Int($0) ?? 0) > Self.maxCounter }),
                let ticks = Int(digits)
            else { return nil }

            call = identifier.call
            self.ticks = ticks
            nodeAndRest = identifier.node + text.replacing(digits, with: "", maxReplacements: 1)
        }
    }

    let unit: Unit
    /// True if a node's identifiers differ only in the timestamp, and its unit is seconds or
    /// milliseconds.
    let isOnlyChangingPart: Bool

    /// The identifiers must span more than this time for their clock to be recognized.
    private static var minObservedTime: TimeSpan { .milliseconds(400) }
    /// The error by which timestamps may disagree with the times of their calls.
    private static var toleranceSeconds: Double { 0.1 }

    /// Fails unless every identifier contains a number that keeps pace with the time of the run.
    init?(_ identifiers: [IssuedIdentifier]) {
        let stamps = identifiers.compactMap(Stamp.init)
        guard stamps.count == identifiers.count, let first = stamps.first, let last = stamps.last
        else { return nil }

        let observedTime = last.call.request.sentAt - first.call.answer.sentAt
        guard observedTime > Self.minObservedTime, let unit = Self.unit(of: stamps) else {
            return nil
        }
        self.unit = unit

        // What looks like microseconds may be milliseconds followed by a three-digit counter.
        let isCoarse = unit == .second || unit == .millisecond
        let nodeCount = Set(identifiers.map(\.node)).count
        let isRestConstantAtEachNode = Set(stamps.map(\.nodeAndRest)).count == nodeCount
        isOnlyChangingPart = isCoarse && isRestConstantAtEachNode
    }

    /// Returns the coarsest unit in which the timestamps keep pace with the run; nil if there is
    /// none, or if they never change.
    private static func unit(of stamps: [Stamp]) -> Unit? {
        let ticks = Set(stamps.map(\.ticks)).sorted()
        guard ticks.count > 1 else { return nil }

        // A counter that starts at the current time and serves 1,000 requests per second looks
        // like a clock in milliseconds, but has no gaps. So without gaps, only seconds are tried.
        let hasGaps = zip(ticks, ticks.dropFirst()).contains { tick, next in next - tick > 2 }
        let candidates = hasGaps ? Unit.allCases : [.second]
        return candidates.first { keepsPace(stamps, in: $0, from: ticks[0]) }
    }

    /// Returns true if one clock with this unit can have given each timestamp during its call.
    ///
    /// Each call bounds the time of the run at which the clock reached `firstTick`. If a call from
    /// 2.0 s to 2.1 s got a timestamp 500 ms after that tick, it was reached between about 1.5 s
    /// and 1.6 s. Some time must lie within the bounds of all calls.
    private static func keepsPace(_ stamps: [Stamp], in unit: Unit, from firstTick: Int) -> Bool {
        let tickSeconds = 1 / unit.ticksPerSecond
        var earliest = -Double.infinity
        var latest = Double.infinity
        for stamp in stamps {
            let elapsedSeconds = Double(stamp.ticks - firstTick) / unit.ticksPerSecond
            let requestSeconds = stamp.call.request.sentAt.sinceStart.inSeconds
            let replySeconds = stamp.call.answer.sentAt.sinceStart.inSeconds
            // A timestamp is rounded down, so up to one more tick may have elapsed.
            earliest = max(earliest, requestSeconds - elapsedSeconds - tickSeconds)
            latest = min(latest, replySeconds - elapsedSeconds)
        }
        return earliest < latest + toleranceSeconds
    }
}
