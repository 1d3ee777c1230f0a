import ArgumentParser
package import Engine
import Text

/// An estimate of the memory and the work that a run needs, by which an impossible run is refused
/// before it starts.
///
/// No duration is too short by itself: `--rest 1us` is harmless while each value needs 100 ms to
/// spread, but with one node it means a million values a second. So the estimate adds up what the
/// clients, the nodes' timers and the nemesis do in each *stage*, the time between two commands.
///
/// Work is counted in *steps*, each of which costs about as much as a timer or a message. Where a
/// cost is not known, the estimate is low, so that a run which is merely large is not refused.
package struct RunEstimate {
    /// The costs that one option causes, with the stage in which its value is to be looked up.
    private struct Share {
        let option: String
        var scenario: Scenario
        var keptBytes = 0.0
        /// The memory of messages in flight, which is used again in the next stage.
        var peakBytes = 0.0
        var steps = 0.0

        var bytes: Double { keptBytes + peakBytes }
    }

    /// The time for which a run without an end must fit into memory. Its work has no limit.
    private static let openEndedTime = TimeSpan.seconds(20)

    private let scenario: Scenario
    private let duration: TimeSpan
    private var shares: [Share] = []

    /// Estimates a run of `scenario` that also gets `commands`, and is stopped at `end`.
    package init(_ scenario: Scenario, commands: [TimedLiveCommand] = [], end: Instant? = nil) {
        let allCommands = (scenario.scriptedCommands + commands).sorted { $0.instant < $1.instant }
        let ends = [end?.sinceStart, scenario.script?.end?.sinceStart, scenario.expectedEnd]
        let knownEnd = ends.compactMap(\.self).min()
        let lastCommandTime = allCommands.last?.instant.sinceStart ?? .zero
        self.scenario = scenario
        duration = knownEnd ?? lastCommandTime + Self.openEndedTime

        let mayKillNodes = PlannedRun(scenario, commands: commands.map(\.command)).mayKillNodes
        var stage = RunStage(of: scenario, mayKillNodes: mayKillNodes)
        for (instant, command) in allCommands where instant.sinceStart < duration {
            stage.end = instant.sinceStart
            add(stage, countsWork: true)
            stage.beginNext(with: command)
        }
        stage.end = duration
        add(stage, countsWork: knownEnd != nil)
    }

    private mutating func add(_ stage: RunStage, countsWork: Bool) {
        guard stage.end > stage.start else { return }

        for cost in stage.costs {
            let index = shares.firstIndex { $0.option == cost.option } ?? shares.count
            if index == shares.count {
                shares.append(Share(option: cost.option, scenario: stage.scenario))
            }

            // A message quotes the option's value in its most expensive stage.
            let bytes = cost.keptBytes + cost.peakBytes
            if cost.steps > shares[index].steps || bytes > shares[index].bytes {
                shares[index].scenario = stage.scenario
            }
            shares[index].keptBytes += cost.keptBytes
            shares[index].peakBytes = max(shares[index].peakBytes, cost.peakBytes)
            if countsWork { shares[index].steps += cost.steps }
        }
    }

    // MARK: The limits

    // The limits grow with the cluster, and that on work also with the length of the run: whoever
    // asks for a million nodes or for an hour expects to wait.
    private var maxBytes: Double { 1.5e9 + 4_000 * Double(scenario.nodeCount) }
    private var maxSteps: Double {
        let usualRunCount = min(max(1, duration.inSeconds / 30), 20)
        return max(5e8 * usualRunCount, 10_000 * Double(scenario.nodeCount))
    }

    /// The reason to refuse the run, with advice; nil if the run is within the limits.
    package var excess: String? {
        let bytes = shares.reduce(0) { $0 + $1.bytes }
        let steps = shares.reduce(0) { $0 + $1.steps }
        let factor = max(bytes / maxBytes, steps / maxSteps)
        guard factor > 1 else { return nil }

        let lacksMemory = bytes / maxBytes >= steps / maxSteps
        let largest = shares.max { lacksMemory ? $0.bytes < $1.bytes : $0.steps < $1.steps }
        guard let largest else { return nil }

        let need =
            lacksMemory
            ? "\(Self.gigabytes(bytes)) of memory, and the limit is \(Self.gigabytes(maxBytes))"
            : "\(Self.millions(steps)) steps of work, and the limit is \(Self.millions(maxSteps))"
        return "\(duration.spaced) of \(scenario.nodeCount.groupedWithNoun("node")) would need "
            + "about \(need): \(advice(on: largest, toDivideBy: factor))"
    }

    /// Throws a `ValidationError` if the run exceeds a limit.
    package func check() throws {
        if let excess { throw ValidationError("\(excess).") }
    }

    /// Returns advice such as `make '--rest 1us' about 5 times as long, or lower '--time-limit'`.
    private func advice(on share: Share, toDivideBy factor: Double) -> String {
        var sizes: [String] = []
        if let timeLimit = scenario.workload.timeLimit, duration >= timeLimit {
            sizes.append(scenario.recovery > timeLimit ? "'--recovery'" : "'--time-limit'")
        } else if duration > Self.openEndedTime {
            sizes.append("the time of the end")
        }
        if scenario.nodeCount > 1 { sizes.append("'--node-count'") }
        let lowerSizes = sizes.isEmpty ? [] : ["lower \(sizes.joined(separator: " or "))"]

        let setting = "'--\(share.option) \(share.scenario.text(of: share.option))'"
        let times = Int(min(factor, 1e15).rounded(.up)).grouped
        let change =
            share.option == "rate"
            ? "divide \(setting) by about \(times)" : "make \(setting) about \(times) times as long"
        return ([change] + lowerSizes).joined(separator: ", or ")
    }

    private static func gigabytes(_ bytes: Double) -> String {
        "\(bytes < 1e11 ? (bytes / 1e9).fixed(1) : Int(min(bytes / 1e9, 1e18)).grouped) GB"
    }

    private static func millions(_ count: Double) -> String {
        "\(Int(min(count / 1e6, 1e18)).grouped) million"
    }
}

extension Scenario {
    /// The time by which the run ends by itself; nil if it does not. The time limit of a run that
    /// ends at convergence is only a last resort, so that run counts as taking ten hops.
    fileprivate var expectedEnd: TimeSpan? {
        guard let timeLimit = workload.timeLimit else { return nil }
        guard endsAtConvergence else { return timeLimit + recovery }
        return min(timeLimit, workload.warmUp + network.meanLatencies.upperBound * 10)
    }
}
