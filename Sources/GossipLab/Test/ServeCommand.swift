import ArgumentParser
import Files

/// A stand-in for `maelstrom serve`, which existing scripts may call. In Maelstrom, that command
/// starts a web server with the results.
struct ServeCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "serve", abstract: "Say which commands show the last test.",
        shouldDisplay: false)

    /// Any arguments are accepted, and ignored.
    @Argument(parsing: .captureForPassthrough) var words: [String] = []

    func run() throws {
        try StandardOutput.writeLine(
            """
            There is no web server here. These show the last test:
                gossip-tui --replay store/latest
                gossip-lab report store/latest
            """)
    }
}
