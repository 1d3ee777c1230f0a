import Engine
import Search
import Synchronization
import Testing

@Suite struct RunPoolTests {
    /// Runs of very different lengths, so that short ones finish before earlier long ones.
    private static let scenarios = (0..<24).map { index in
        var scenario = Scenario()
        scenario.nodeCount = 4
        scenario.workload.timeLimit = .milliseconds(index % 3 == 0 ? 3_000 : 10)
        scenario.recovery = .milliseconds(100)
        scenario.seed = UInt64(index)
        return scenario
    }

    private func indices(workerCount: Int?, until finishedCount: Int = .max) -> [Int] {
        let indices = Mutex<[Int]>([])
        RunPool(scenarios: Self.scenarios, workerCount: workerCount).run { progress in
            progress().finishedCount < finishedCount
        } onResults: { index, results in
            let report = results.report
            #expect(report.scenario == Self.scenarios[index])
            #expect(!report.isPartial)
            indices.withLock { $0.append(index) }
        }
        return indices.withLock(\.self)
    }

    @Test(arguments: [1, 2, 7, 100, nil])
    func everyRunIsHandedOverOnceAndInOrder(workerCount: Int?) {
        #expect(indices(workerCount: workerCount) == Array(0..<24))
    }

    @Test(arguments: [1, 2, 7])
    func afterANoThereIsNoGapInWhatWasHandedOver(workerCount: Int) {
        let indices = indices(workerCount: workerCount, until: 9)
        #expect(indices == Array(0..<indices.count))
        #expect(indices.count < 24)
    }

    @Test func whatIsFinishedBeforeAnEarlierRunIsNotHandedOverAfterANo() {
        // The first run takes much longer than the others.
        let scenarios = [Scenario()] + Self.scenarios.filter { $0.seed % 3 != 0 }
        let indices = Mutex<[Int]>([])
        RunPool(scenarios: scenarios).run { progress in
            progress().finishedCount < 9
        } onResults: { index, _ in
            indices.withLock { $0.append(index) }
        }
        let handedOver = indices.withLock(\.self)
        #expect(handedOver == Array(0..<handedOver.count))
    }

    @Test func nothingToRunIsNothingHandedOver() {
        RunPool(scenarios: []).run { _ in
            true
        } onResults: { _, _ in
            Issue.record("there was no run")
        }
    }
}
