import Files
import Platform
import Synchronization

/// A program, or its sources, watched for changes.
package final class WatchedProgram: Sendable {
    /// The versions of existing files, by path.
    private typealias Versions = [String: FileVersion]

    /// The program, and the files among its arguments, such as the script of an interpreter.
    private let paths: [String]
    /// The build command and its sources; nil if the author builds the program.
    private let recipe: (build: Build, sources: SourceTree)?
    private let state = Mutex(State())

    private struct State {
        /// The files at the latest change or build.
        var versions: Versions = [:]
        /// The time of the next scan; nil once a change has been detected.
        var nextCheck: ContinuousClock.Instant? = .now
        /// The files that look like sources, but that the build writes.
        var generated: Set<String> = []
    }

    /// Starts watching the program at `path`. With a `build`, the sources below `root` are watched
    /// too.
    package init(path: String, arguments: [String], build: Build?, in root: String = ".") {
        paths = [path] + arguments.filter { FileVersion(path: $0) != nil }
        recipe = build.map { ($0, SourceTree(of: $0.command, in: root)) }
        let versions = scan().versions
        state.withLock { $0.versions = versions }
    }

    /// Returns true if there are source files below `folder`.
    package static func hasSources(in folder: String) -> Bool {
        !SourceTree(of: "", in: folder).paths.isEmpty
    }

    /// Returns the current versions and the time of the next scan. Scans run ten times a second,
    /// but take at most a tenth of the time.
    private func scan() -> (versions: Versions, next: ContinuousClock.Instant) {
        let start = ContinuousClock.now
        var versions = Versions()
        for path in paths + (recipe?.sources.paths ?? []) {
            versions[path] = FileVersion(path: path)
        }
        return (versions, start + max(.milliseconds(100), (ContinuousClock.now - start) * 10))
    }

    /// Runs the build command, if any. Files that it writes do not count as changes.
    ///
    /// A source that changes during the build was either saved or generated, so the command runs
    /// again. If the source changes again, it counts as generated.
    package func build(while shouldContinue: () -> Bool) throws(Build.Failure) {
        guard let build = recipe?.build else { return }
        var (before, provisional) = (scan().versions, Set<String>())
        var failure: Build.Failure?
        for _ in 0..<3 {
            do {
                failure = nil
                try build.run(for: paths[0], while: shouldContinue)
            } catch {
                failure = error
            }
            let after = scan().versions
            let outputs = Set(paths.map { FileIdentity(path: $0) })
            let changed = Set(
                after.keys.filter {
                    after[$0] != before[$0] && !outputs.contains(FileIdentity(path: $0))
                })
            provisional = state.withLock { state in
                state.generated.formUnion(changed.intersection(provisional))
                (state.versions, state.nextCheck) = (after, .now)
                return changed.subtracting(state.generated)
            }
            before = after
            if provisional.isEmpty || !shouldContinue() { break }
        }
        if let failure { throw failure }
    }

    /// True if a file has changed, or is about to.
    package var hasChanged: Bool {
        state.withLock { state in
            if let time = state.nextCheck, time <= .now {
                let (versions, next) = scan()
                state.nextCheck = versions == state.versions ? next : nil
            }
            return state.nextCheck == nil
        }
    }

    /// Waits until a file has changed since the last call or build, and is completely written.
    /// Returns its name; nil if `shouldContinue` returns false first.
    package func waitForChange(while shouldContinue: () -> Bool) -> String? {
        let (versions, wasTouched) = state.withLock { ($0.versions, $0.nextCheck == nil) }
        var previous = versions
        while shouldContinue() {
            let (latest, next) = scan()
            // A file that was moved away and back has also interrupted the caller's work.
            let changed =
                Set(latest.keys).union(versions.keys).filter { latest[$0] != versions[$0] }.min()
                ?? (wasTouched ? paths[0] : nil)
            // A file that is still being written changes again, or is missing.
            if let changed, latest == previous, recipe != nil || isRunnable(latest) {
                state.withLock { ($0.versions, $0.nextCheck) = (latest, .now) }
                return changed.split(separator: "/").last.map(String.init) ?? changed
            }
            previous = latest
            while shouldContinue() && ContinuousClock.now < next { usleep(50_000) }
        }
        return nil
    }

    private func isRunnable(_ versions: Versions) -> Bool {
        guard case .executable = ProgramFile(path: paths[0]) else { return false }
        return paths.allSatisfy { versions[$0] != nil }
    }
}
