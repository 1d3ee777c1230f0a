import Dispatch
import Engine
import Files
import Maelstrom
import Synchronization

/// The search for the shortest run that fails, while somebody mends the program.
///
/// It only takes the time that other programs leave, and ends with the last reference to it.
package final class ShortestRunSearch: Sendable {
    private struct Board {
        var isWanted = true
        var isOver = false
        var shortest: RealShrinking.Shortest?
    }

    private let board = Mutex(Board())
    private let work = DispatchGroup()

    /// Starts the search for a run like the one in the folder `path`. New runs are stored in
    /// `store`.
    package init(likeRunIn path: String, storingIn store: String) {
        DispatchQueue(label: "shortest run").async(group: work) { [weak self] in
            let isWanted = { @Sendable [weak self] in self?.board.withLock(\.isWanted) ?? false }
            // Without a log that can be read, there is nothing to shorten.
            let record = try? RecordedRun(logIn: path, while: isWanted)
            let search = record.flatMap { RealShrinking($0, storingIn: store, givesWay: true) }
            let shortest = try? search?.shortest(while: isWanted)
            self?.board.withLock { board in
                (board.shortest, board.isOver) = (shortest, board.isWanted)
            }
        }
    }

    deinit { board.withLock { $0.isWanted = false } }

    /// The shortest run; nil before the end of the search, and if no new run has failed.
    package var result: RealShrinking.Shortest? {
        board.withLock { $0.isOver ? $0.shortest : nil }
    }

    /// Ends the search at once. Returns the shortest run so far; nil if there is none.
    package func stop() -> RealShrinking.Shortest? {
        board.withLock { $0.isWanted = false }
        work.wait()
        return board.withLock(\.shortest)
    }
}

extension RecordedRun {
    /// Reads the run in the folder `path`. Returns nil if `isWanted` returns false before the end.
    package init?(logIn path: String, while isWanted: () -> Bool) throws {
        var lines = try LineReader(path: RunStore.log(in: path))
        var reader = try Reader(try lines.next()?.json ?? .null)
        while let line = try lines.next()?.json {
            guard isWanted() else { return nil }
            _ = try reader.read(line)
        }
        self = reader.record
    }
}

extension RealShrinking.Shortest {
    /// The number of runs after which a failure that is known to depend on luck counts as mended.
    private static let mostRepetitions = 3

    /// Runs the same with the program as it is now. Returns the new run if it fails; nil if all is
    /// well.
    package func repeated(
        storingIn store: String, while isWanted: @escaping @Sendable () -> Bool
    ) throws -> Self? {
        var plan = record.plan
        (plan.jumps, plan.endsWithNodes, plan.endsWithProof) = (true, true, true)
        let plans = Array(
            repeating: plan, count: failureCount < runCount ? Self.mostRepetitions : 1)
        let outcomes = RealRuns(storingIn: store).run(plans, while: isWanted).outcomes
            .compactMap(\.self)
        let failed = outcomes.filter { $0.failure != nil }
        guard var new = try Self(failed, of: outcomes.count, shorterThan: plan) else { return nil }
        new.isShorter = isShorter
        if isSure { (new.runCount, new.failureCount) = (runCount, failureCount) }
        return new
    }
}
