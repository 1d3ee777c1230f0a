import Files
import Platform
import Synchronization

/// A program, or its sources, watched for changes, so that the tests can run again after an edit.
///
/// The caller repeats three steps: `build`, test until `hasChanged`, and `waitForChange`. Changes
/// are found by *scans*, which compare the `FileVersion` of each file with the known one.
package final class WatchedProgram: Sendable {
    /// The versions of existing files, by path.
    private typealias Versions = [String: FileVersion]

    private struct Recipe {
        let build: Build
        let sources: SourceTree
    }

    private struct State {
        /// The files at the latest change or build.
        var versions: Versions = [:]
        /// The time of the next scan; nil once a change has been detected.
        var nextScan: ContinuousClock.Instant? = .now
        /// The files that look like sources, but that the build writes.
        var generated: Set<String> = []

        var hasDetectedChange: Bool { nextScan == nil }

        /// Makes `versions` the known ones, with which later scans compare.
        mutating func accept(_ versions: Versions) {
            self.versions = versions
            nextScan = .now
        }
    }

    /// The most times that one call of `build` runs the command.
    private static var maxBuildCount: Int { 3 }

    private let program: String
    /// The program, and the files among its arguments, such as the script of an interpreter.
    private let programFiles: [String]
    /// The build command and its sources; nil if the author builds the program.
    private let recipe: Recipe?
    private let state = Mutex(State())

    /// Starts watching the program at `path`. With a `build`, the sources below `root` are watched
    /// too.
    package init(path: String, arguments: [String], build: Build?, in root: String = ".") {
        program = path
        programFiles = [path] + arguments.filter { FileVersion(path: $0) != nil }
        recipe = build.map {
            Recipe(build: $0, sources: SourceTree(buildCommand: $0.command, in: root))
        }

        let versions = scan().versions
        state.withLock { $0.versions = versions }
    }

    /// Returns true if there are source files below `folder`.
    package static func hasSources(in folder: String) -> Bool {
        !SourceTree(buildCommand: "", in: folder).paths.isEmpty
    }

    /// Returns the current versions and the time of the next scan. Scans run ten times a second,
    /// but take at most a tenth of the time.
    private func scan() -> (versions: Versions, nextScan: ContinuousClock.Instant) {
        let start = ContinuousClock.now
        var versions = Versions()
        for path in programFiles + (recipe?.sources.paths ?? []) {
            versions[path] = FileVersion(path: path)
        }

        let duration = ContinuousClock.now - start
        return (versions, start + max(.milliseconds(100), duration * 10))
    }

    // MARK: Building

    /// Runs the build command, if any. Files that it writes do not count as changes.
    ///
    /// A source that changes during the build was either saved or generated, so the command runs
    /// again. If the source changes again, it counts as generated.
    package func build(while shouldContinue: () -> Bool) throws(Build.Failure) {
        guard let build = recipe?.build else { return }

        var before = scan().versions
        // The sources that changed during the previous run, and are not known to be generated.
        var suspects: Set<String> = []
        var latestFailure: Build.Failure?
        for _ in 0..<Self.maxBuildCount {
            do {
                try build.run(for: program, while: shouldContinue)
                latestFailure = nil
            } catch {
                latestFailure = error
            }

            let after = scan().versions
            let changed = changedSources(from: before, to: after)
            let changedTwice = changed.intersection(suspects)
            let generated = state.withLock { state in
                state.generated.formUnion(changedTwice)
                state.accept(after)
                return state.generated
            }

            suspects = changed.subtracting(generated)
            if suspects.isEmpty || !shouldContinue() { break }
            before = after
        }
        if let latestFailure { throw latestFailure }
    }

    /// Returns the paths that are new or have changed, except for the program's own files.
    private func changedSources(from before: Versions, to after: Versions) -> Set<String> {
        let outputs = Set(programFiles.map { FileIdentity(path: $0) })
        let changed = after.keys.filter { after[$0] != before[$0] }
        return Set(changed.filter { !outputs.contains(FileIdentity(path: $0)) })
    }

    // MARK: Watching

    /// True if a file has changed, even if it is still being written. Scans if a scan is due.
    package var hasChanged: Bool {
        state.withLock { state in
            if let dueTime = state.nextScan, dueTime <= .now {
                let (versions, nextScan) = scan()
                state.nextScan = versions == state.versions ? nextScan : nil
            }
            return state.hasDetectedChange
        }
    }

    /// Waits until a file has changed since the last call or build, and is completely written.
    /// Returns its name; nil if `shouldContinue` returns false first.
    package func waitForChange(while shouldContinue: () -> Bool) -> String? {
        let known = state.withLock { $0 }
        var previous = known.versions
        while shouldContinue() {
            let (latest, nextScan) = scan()
            var changedPath = Self.firstDifference(between: known.versions, and: latest)
            // A file that was moved away and back has also interrupted the caller's work.
            if changedPath == nil && known.hasDetectedChange { changedPath = program }

            if let changedPath, isCompletelyWritten(latest, previousScan: previous) {
                state.withLock { $0.accept(latest) }
                return changedPath.split(separator: "/").last.map(String.init) ?? changedPath
            }

            previous = latest
            while shouldContinue() && ContinuousClock.now < nextScan { usleep(50_000) }
        }
        return nil
    }

    /// Returns the alphabetically first path that was added, removed or changed; nil if none was.
    private static func firstDifference(between old: Versions, and new: Versions) -> String? {
        let paths = Set(new.keys).union(old.keys)
        return paths.filter { new[$0] != old[$0] }.min()
    }

    /// Returns false if a file is still being written: it has changed again since the previous
    /// scan, or the program cannot be run and no build command will make it.
    private func isCompletelyWritten(_ versions: Versions, previousScan: Versions) -> Bool {
        guard versions == previousScan else { return false }
        return recipe != nil || isRunnable(versions)
    }

    /// Returns true if the program is executable, and the files among its arguments exist.
    private func isRunnable(_ versions: Versions) -> Bool {
        guard case .executable = ProgramFile(path: program) else { return false }
        return programFiles.allSatisfy { versions[$0] != nil }
    }
}
