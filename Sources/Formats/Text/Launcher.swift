import Files
import Platform

/// The way in which the user starts one of our programs: by its installed name, or through a script
/// of the checkout, such as `scripts/lab`.
///
/// A script starts with the *quick build*, which compiles soon but is not optimized. It gives the
/// paths of both scripts in environment variables, so that a program can suggest commands that work
/// without an installation, and can return to its script for an optimized build.
package struct Launcher: Sendable {
    package static let dashboard = Launcher(
        installedName: "gossip-tui", variable: "GOSSIP_TUI_COMMAND")
    package static let lab = Launcher(installedName: "gossip-lab", variable: "GOSSIP_LAB_COMMAND")

    #if DEBUG
        package static let isOptimized = false
    #else
        package static let isOptimized = true
    #endif

    private let installedName: String
    private let variable: String

    /// The script that can build the program again; nil if no script has started it.
    private var script: String? { Environment.value(of: variable) }

    /// Returns the shell command that starts the program with `arguments`.
    package func command(_ arguments: [String]) -> String {
        ([script ?? installedName] + arguments).shellCommand
    }

    /// Returns `line`, such as `gossip-lab race`, with its program called as the user calls it.
    static func asTyped(_ line: String) -> String {
        let program = line.prefix { $0 != " " }
        let launcher = [dashboard, lab].first { $0.installedName == program }
        return launcher.map { $0.command([]) + line.dropFirst(program.count) } ?? line
    }

    /// The command that starts an optimized program, without its arguments.
    package var optimizedCommand: String {
        script == nil ? "swift run -c release \(installedName)" : command(["--optimized"])
    }

    /// A clause that says how to get a faster program; nil if this one is optimized.
    package var advice: String? {
        Self.isOptimized ? nil : "this build is not optimized: '\(optimizedCommand)' is much faster"
    }

    /// Prints `reason`, and replaces the process with the script, which builds an optimized program
    /// and starts it with the same arguments.
    ///
    /// Returns if this program is optimized, if there is no script, or if an argument names a pipe:
    /// this program may have read the pipe, and the next would find it empty.
    package func relaunchOptimized(because reason: String) {
        guard !Self.isOptimized, let script else { return }

        // A path may be only a part of an argument, as in `--scenario=path`.
        let arguments = CommandLine.arguments.dropFirst()
        let possiblePaths = arguments.flatMap { argument in
            argument.split { $0 == " " || $0 == "=" }.map(String.init)
        }
        guard !possiblePaths.contains(where: { TextFile.mayBlock(path: $0) }) else { return }

        StandardError.writeLine(reason)
        // The tester ignores this signal, and the script would inherit that.
        signal(SIGPIPE, SIG_DFL)
        let words: [String] = [script, "--optimized"] + arguments
        let pointers = unsafe words.map { unsafe strdup($0) } + [nil]
        unsafe execvp(script, pointers)
    }
}
