import Engine
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

/// The runs of chapters on the dashboard.
@Suite struct LessonTests {
    @Test func theLinksOfTheSuccessorsChapterLeadToTheNodeThatTakesOver() throws {
        let scene = try Lesson.scene("successor")
        for (seconds, hub) in [(1, 0), (3, 3)] as [(Int64, Int)] {
            let run = scene.snapshot(at: .seconds(seconds))
            #expect(run.nodeStates[0] == (hub == 0 ? .running : .down))
            for node in run.neighbors.indices where node != hub {
                #expect(run.neighbors[node] == [NodeID(hub)])
            }
            #expect(run.neighbors[hub].count == 24)
        }
    }

    @Test(arguments: ["cut", "gossip"])
    func thePartitionSeparatesTheThreeLeftColumns(name: String) throws {
        let cut = try Lesson.scene(name).snapshot(at: .milliseconds(1_100))
        let holders = try #require(cut.recentValues.last?.holders)
        #expect(holders == NodeSet((0..<25).filter { $0 % 5 < 3 }.map(NodeID.init)))
        #expect(!cut.blockedLinks.isEmpty)
    }

    @Test(.needsOptimizedEngine)
    func batchesKeepToTheirInterval() throws {
        let runs = Lesson.defaultCourse.chapters[5].scenes.map { $0.snapshot(at: .seconds(4)) }
        let costs = try runs.map { try #require($0.statistics.traffic.messagesPerOperation) }
        #expect(abs(costs[0] - 28) < 3)
        // 80 directions of links, ten times a second, for 100 operations a second.
        #expect(costs[1] <= 8 && costs[1] > 4)
    }

    @Test func theClockStopsAtTheQuestionUntilItIsAnsweredAndThenAtTheEnd() throws {
        var progress = ChapterState(LessonStep(.defaultCourse, index: 2))
        progress.result = try ChapterResult(progress.chapter)
        let question = Instant.zero + .milliseconds(510)
        #expect(progress.nextStopTime == question)
        #expect(progress.stage(at: question - .milliseconds(1)) == .watching)
        #expect(progress.stage(at: question) == .reading)
        progress.hasReadIntroduction = true
        #expect(progress.stage(at: question) == .asking)
        progress.answer(nil)
        #expect(progress.nextStopTime == .zero + .milliseconds(1_250))
        #expect(progress.stage(at: question) == .playingToAnswer)
    }

    @Test func aStepStopsAtTheCommandsOfAScene() throws {
        let scene = try Lesson.scene("grid")
        var run = ClusterRun(scene)
        while run.now < .zero + .milliseconds(299) { _ = run.step(.event) }
        while run.history.entries.isEmpty, run.now < .zero + .seconds(1) { _ = run.step(.event) }
        #expect(run.now == .zero + .milliseconds(300))
        #expect(run.history.entries.map(\.command) == scene.cues.map(\.command))
    }

    @Test func aCommandThatASceneHasTwiceRunsTwice() throws {
        var scene = try Lesson.scene("grid")
        scene.cues += scene.cues
        var run = ClusterRun(scene)
        run.advance(to: .zero + .seconds(1))
        #expect(run.snapshot(recentValueCount: 80).valueCount == 2)
    }

    @Test func aChangedPastHasTheCommandsOfTheSceneToo() throws {
        let scene = try Lesson.scene("cut")
        var run = ClusterRun(scene)
        run.advance(to: .zero + .seconds(3))
        run.seek(to: .zero + .milliseconds(400))
        run.apply(.change(.rate(1)))
        run.advance(to: .zero + .seconds(3))
        let cued = run.history.entries.filter { $0.command != .change(.rate(1)) }
        #expect(cued.count == 3 && cued.map(\.moment.instant) == scene.cues.map(\.instant))
    }
}

extension Chapter.Scene {
    /// Returns the scene at `time`, computed without the dashboard.
    func snapshot(at time: TimeSpan) -> ClusterSnapshot {
        var run = WatchedRun(scenario)
        for cue in cues where cue.time <= time {
            run.run(until: cue.instant)
            run.apply(cue.command)
        }
        run.run(until: .zero + time)
        return run.snapshot(newest: 64)
    }
}

extension Lesson {
    fileprivate static func scene(_ name: String) throws -> Chapter.Scene {
        defaultCourse.chapters[try defaultCourse.index(of: name)].scenes[0]
    }
}
