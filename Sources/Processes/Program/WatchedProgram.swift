import Files
import Platform
import Synchronization

/// A program whose author changes it.
package final class WatchedProgram: Sendable {
    /// The program, and the files among its arguments, such as the script of an interpreter.
    private let paths: [String]
    private let state: Mutex<State>

    private struct State {
        /// The files at the latest change.
        var versions: [FileVersion?]
        /// The time of the next look at the files; nil once one of them has changed again.
        var nextLook: ContinuousClock.Instant? = .now
    }

    /// Creates the program at `path` as it is now.
    package init(path: String, arguments: [String]) {
        paths = [path] + arguments.filter { FileVersion(path: $0) != nil }
        state = Mutex(State(versions: paths.map { FileVersion(path: $0) }))
    }

    /// True if a file has changed, or is about to. Looks at most ten times a second.
    package var hasChanged: Bool {
        state.withLock { state in
            if let time = state.nextLook, time <= .now {
                let isSame = paths.map { FileVersion(path: $0) } == state.versions
                state.nextLook = isSame ? .now + .milliseconds(100) : nil
            }
            return state.nextLook == nil
        }
    }

    /// Waits until a file has changed since the last call, and is whole. Returns its name; nil if
    /// `isWanted` returned false before.
    package func nextChange(while isWanted: () -> Bool) -> String? {
        let (versions, wasTouched) = state.withLock { ($0.versions, $0.nextLook == nil) }
        var former = versions
        while isWanted() {
            let latest = paths.map { FileVersion(path: $0) }
            // A file that was moved away and back has stopped the work of the caller, too.
            let changed =
                paths.indices.first { latest[$0] != versions[$0] } ?? (wasTouched ? 0 : nil)
            // A file that a compiler or an editor still writes changes again, or is not there.
            if let place = changed, latest == former, !latest.contains(nil),
                case .executable = ProgramFile(path: paths[0])
            {
                state.withLock { $0 = State(versions: latest) }
                return paths[place].split(separator: "/").last.map(String.init) ?? paths[place]
            }
            former = latest
            usleep(100_000)
        }
        return nil
    }
}
