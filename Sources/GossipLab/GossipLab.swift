import ArgumentParser
import Formats
import ProtocolFiles

/// Runs the program `gossip-lab`.
package func runGossipLab() { GossipLab.main() }

/// The root command, which only lists the subcommands, such as `run` in `gossip-lab run heap`.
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
        // `test` and `judge` use Maelstrom's exit statuses.
        let judgingCommands = [TestCommand.configuration, JudgeCommand.configuration]
        let subcommandName = CommandLine.arguments.dropFirst().first
        let isJudging = judgingCommands.contains { $0.commandName == subcommandName }

        ProtocolConsole.useStandardError(exitStatus: ExitCode.usageError.rawValue)
        runAndExit(usageError: isJudging ? TestCommand.usageError : .usageError)
    }
}
