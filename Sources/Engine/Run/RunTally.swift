/// The number of runs in which a claim holds, among runs that differ only in their seeds.
///
/// This is the one rule for "it holds": in 95 % of the runs. Goals, the dashboard's search and the
/// claims of lessons all use it. A median would not do, because gossip that is usually fast may
/// take a hundred times as long in every third run.
package struct RunTally: Hashable, Sendable {
    package static let requiredPercentage = 95
    /// The fewest runs of which one may fail.
    package static let usualRunCount = 100 / (100 - requiredPercentage)

    package let metCount: Int
    package let runCount: Int

    package init(_ metCount: Int, of runCount: Int) {
        self.metCount = metCount
        self.runCount = runCount
    }

    /// Returns the number of runs in which a claim must hold: 10 of 10, 19 of 20, 29 of 30.
    package static func requiredCount(of runCount: Int) -> Int {
        (runCount * requiredPercentage + 99) / 100
    }

    package var isEnough: Bool { runCount > 0 && metCount >= Self.requiredCount(of: runCount) }

    /// Returns true if the claim can still hold once there are `totalCount` runs.
    package func mayBeEnough(of totalCount: Int) -> Bool {
        let missCount = runCount - metCount
        return totalCount - missCount >= Self.requiredCount(of: totalCount)
    }

    /// The share of the runs in which the claim holds; 0 without runs.
    package var share: Double { runCount > 0 ? Double(metCount) / Double(runCount) : 0 }
}

extension Sequence {
    /// Returns the run that decides whether a limit holds in enough runs: the worst one after
    /// leaving out the worst 5 %. Nil if there are no runs.
    package func decisiveRun(by badness: (Element) -> Double) -> Element? {
        let bestFirst = map { (run: $0, badness: badness($0)) }.sorted { $0.badness < $1.badness }
        return bestFirst.prefix(RunTally.requiredCount(of: bestFirst.count)).last?.run
    }
}
