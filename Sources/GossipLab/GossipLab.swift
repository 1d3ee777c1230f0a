import ArgumentParser
import Formats
import ProtocolFiles

/// Runs the program `gossip-lab`.
package func runGossipLab() { GossipLab.main() }

/// The root command, which only lists the subcommands, such as `run` in `gossip-lab run heap`.
///
/// This is the entry to the module `GossipLab`, the laboratory. A command line goes in; reports,
/// files and an exit status come out. Most subcommands have a folder of their own name, but
/// `topology` is in `Graph`, `replay` in `Trace`, and `serve` in `Test`. They share the folders
/// `Lines`, for stored runs and the settings that a sweep varies, and `Text`, for the parts of
/// reports. Read `RunCommand.swift` next.
struct GossipLab: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gossip-lab",
        abstract: "Run gossip experiments from the command line.",
        usage: "gossip-lab <subcommand> [<options>]",
        version: Release.description,
        subcommands: [
            // The simulator.
            RunCommand.self, SweepCommand.self, RaceCommand.self, ReportCommand.self,
            TopologyCommand.self, LessonCommand.self, ExplainCommand.self, TraceCommand.self,
            ReplayCommand.self, BenchCommand.self,
            // Real nodes and real clusters.
            TestCommand.self, JudgeCommand.self, AdviseCommand.self, ShrinkCommand.self,
            ServeCommand.self,
        ])

    static func main() {
        // A wrong command line exits with 2. But `test` and `judge` use Maelstrom's exit statuses,
        // where it is 254, because 2 means an unknown verdict.
        let judgingCommands = [TestCommand.configuration, JudgeCommand.configuration]
        let subcommandName = CommandLine.arguments.dropFirst().first
        let isJudging = judgingCommands.contains { $0.commandName == subcommandName }

        // Protocol files print to standard error. If one fails, the program exits with this status.
        ProtocolConsole.useStandardError(exitStatus: ExitCode.usageError.rawValue)

        runAndExit(usageError: isJudging ? TestCommand.usageError : .usageError)
    }
}
