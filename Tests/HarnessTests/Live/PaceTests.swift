import Engine
import Testing

@testable import Harness

/// The steps of real nodes, without nodes.
@Suite struct PaceTests {
    private static let news = TraceEvent.learned(NodeID(1), ValueID(0), from: NodeID(0))
    private static let other = TraceEvent.entered(.recovering)

    private func moment(_ milliseconds: Int64) -> Instant { .zero + .milliseconds(milliseconds) }

    @Test func aStepEndsAWhileAfterItsEvent() {
        let step = BackgroundTest.Step(until: moment(1_000), rest: .milliseconds(20)) {
            $0 == Self.news
        }
        var pace = BackgroundTest.Pace.step(step, isReached: false)
        #expect(pace.speed == nil)
        pace = pace.following([Self.other], at: moment(100))
        #expect(pace.speed == nil)
        pace = pace.following([Self.other, Self.news], at: moment(110))
        #expect(pace.speed == nil)
        pace = pace.following([], at: moment(129))
        #expect(pace.speed == nil)
        pace = pace.following([], at: moment(130))
        guard case .pausedAfterStep(isReached: true) = pace else {
            return #expect(Bool(false), "\(pace)")
        }
        #expect(pace.speed == 0)
    }

    @Test func aStepWithoutItsEventEndsAtItsLimit() {
        let step = BackgroundTest.Step(until: moment(1_000)) { $0 == Self.news }
        let pace = BackgroundTest.Pace.step(step, isReached: false).following(
            [Self.other], at: moment(1_000))
        guard case .pausedAfterStep(isReached: false) = pace else {
            return #expect(Bool(false), "\(pace)")
        }
    }
}
