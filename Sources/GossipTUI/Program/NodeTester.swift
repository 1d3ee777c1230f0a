package import ArgumentParser
import Files

/// The options of `gossip-tui test`, and the tester that carries them out.
///
/// This module does not depend on the tester's modules. A program with the tester passes a
/// conforming type to `runGossipTUI`, and any other gets `MissingTester`.
package protocol NodeTester: ParsableArguments {
    /// Remarks for the user about given options that have no effect.
    var warnings: [String] { get }

    /// Throws a `ValidationError` if the options describe no test.
    func check() throws
    /// Starts the nodes, and returns the handle by which the dashboard watches and controls them.
    /// Their results go to a folder inside `store`. If `inRealTime` is true, the nodes run in real
    /// time, whatever the playback speed.
    func start(storingIn store: String, inRealTime: Bool) throws -> any RealRun
    /// Reads the recorded run in the folder or the log at `path`.
    static func replay(_ path: String) throws -> any RealRun
}

extension NodeTester {
    static var command: any FirstWordCommand.Type { WatchTestCommand<Self>.self }
}

/// The stand-in for the tester in a program that is built without it. It accepts any arguments, so
/// that the user gets the `refusal`, and not an error about an unknown option.
struct MissingTester: NodeTester {
    @Argument(parsing: .allUnrecognized, help: .hidden) var arguments: [String] = []

    private static var refusal: InputFailure {
        InputFailure("this build has no tester: use 'scripts/run' or 'swift run gossip-tui'.")
    }

    var warnings: [String] { [] }

    func check() throws {}

    func start(storingIn store: String, inRealTime: Bool) throws -> any RealRun {
        throw Self.refusal
    }

    static func replay(_ path: String) throws -> any RealRun { throw refusal }
}
