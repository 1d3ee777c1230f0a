import Engine

/// Measures the batch intervals that the user had tried before the two that are being compared.
///
/// Each interval gets a `SettingTrial` under the present topology, network and load, so that all
/// rows of the `IntervalTable` differ only in their interval.
struct IntervalTrials: Sendable {
    /// The trials that are wanted now. They are kept from frame to frame, and from key to key.
    private var trials: [SettingTrial] = []

    /// Returns a row for each of `batchings` in `scenario`, and simulates the missing figures while
    /// `shouldContinue` returns true.
    mutating func measure(
        _ batchings: [Batching], in scenario: Scenario, while shouldContinue: () -> Bool
    ) -> [Comparison.EarlierInterval] {
        var faultFree = scenario
        faultFree.nemesis = Nemesis()
        faultFree.faults = []

        trials = batchings.map { batching in
            var tried = faultFree
            tried.broadcastProtocol.batching = batching
            return trials.first { $0.scenario == tried } ?? SettingTrial(of: tried)
        }
        for index in trials.indices { trials[index].run(while: shouldContinue) }

        return zip(batchings, trials).map { batching, trial in
            Comparison.EarlierInterval(
                interval: batching.interval, result: trial.result,
                isStillSimulating: !trial.isFinished)
        }
    }
}
