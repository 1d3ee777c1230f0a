import Dispatch
import Files
import Foundation
import Lessons
import TestSupport
import Testing

@testable import GossipTUI

/// Lessons that take too much work.
@Suite struct LessonWorkTests {
    private static func source(_ fields: String, _ text: String) -> String {
        "# Title\n## Chapter\n```gossip\n\(fields)\n```\n\(text)\n"
    }

    @Test(.needsOptimizedEngine)
    func `A saved chapter that exceeds its budget leaves the last version on the screen`()
        throws
    {
        let file = try TemporaryFile(Self.source("do: broadcast n0@0.3", "The old text."))
        defer { file.remove() }
        var room = Classroom(try Lesson(path: file.path))
        let fields = """
            scenario: --topology total --node-count 300
            do: broadcast any@0.3
            seeds: 2
            change: crashes
            goal: links > 1
            solution: kill n1
            """
        try Self.source(fields, "The new text.").write(
            toFile: file.path, atomically: true, encoding: .utf8)
        room.player.model.reloadLesson()
        #expect(room.text.contains("The old text."))
        let mistake = room.state.run.mode.chapter?.mistake ?? ""
        #expect(mistake.contains(":2: this takes more than 5,000,000 events"), "\(mistake)")
    }

    @Test(arguments: [true, false])
    func `Work is abandoned when the user leaves, or when it is obsolete`(isLeaving: Bool) {
        let (interruption, gate) = (Interruption(grace: .seconds(0)), DispatchSemaphore(value: 0))
        defer { gate.signal() }
        interruption.request(isLeaving)
        #expect(throws: Interruption.Abandoned.self) {
            try interruption.run(unless: { !isLeaving }, { _ in gate.wait() })
        }
    }

    @Test func `Work that ends within the grace period counts although the user leaves`() throws {
        let interruption = Interruption(grace: .seconds(3_600))
        interruption.request()
        #expect(try interruption.run(unless: { true }, { _ in 7 }) == 7)
    }
}
