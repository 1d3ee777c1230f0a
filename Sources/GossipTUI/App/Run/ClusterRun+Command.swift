import Engine
import Files
import Formats
import JSON

/// A shell command that repeats a run.
struct SharedCommand {
    let text: String
    /// A shell comment on what must be sent along with the command; nil if nothing was stored.
    let shellComment: String?

    /// The place on disk from which a command reads its run.
    enum Storage: String {
        case file
        case folder
    }

    /// Creates the command. `storage` is nil if its options describe the whole run.
    init(_ text: String, needing storage: Storage? = nil) {
        self.text = text
        shellComment = storage.map { "# To share this run, send that \($0.rawValue) along." }
    }
}

/// The shell command that repeats a run, which the user can send to someone else.
///
/// If they can do so briefly, the command's options describe the whole run. Otherwise, the command
/// opens a file with the session, or the results folder of real nodes.
extension ClusterRun {
    /// The length of the longest command that still fits into a chat message. The command for the
    /// example in the README needs over 300 characters.
    private static let maxCommandLength = 380
    /// The limit for a command that spells out the links of a graph. It is higher, because the
    /// alternative is to send a file along.
    private static let maxLengthWithGraph = 3_000

    /// Returns the session, marked with the `challenge` whose rules judge it; nil for no challenge.
    func session(in challenge: BroadcastChallenge?) -> Session {
        var session = session
        session.challenge = challenge
        return session
    }

    /// Returns the command that reproduces the run without a stored session. Nil if it is too long
    /// for a message, or if options cannot describe the whole run.
    func shortCommand(in challenge: BroadcastChallenge? = nil) -> String? {
        guard let command = commandOfAnyLength(in: challenge) else { return nil }
        let hasInlineGraph = command.contains("graph:")
        let limit = hasInlineGraph ? Self.maxLengthWithGraph : Self.maxCommandLength
        return command.count <= limit ? command : nil
    }

    /// Returns the command whose options describe the whole run; nil if options cannot do that.
    private func commandOfAnyLength(in challenge: BroadcastChallenge?) -> String? {
        // Options give only times, so they cannot describe an end between simultaneous events.
        guard !endsWithinInstant else { return nil }
        guard let arguments = session(in: challenge).arguments else { return nil }
        return Self.command(arguments)
    }

    /// True if the run ends while events of the same instant are pending, as after single steps.
    private var endsWithinInstant: Bool {
        var copy = history
        copy.seekToRecordedEnd()
        copy.processPendingEventsAtEnd()
        let hasProcessedMoreEvents = copy.end != history.end
        return hasProcessedMoreEvents
    }

    /// Returns the command that reproduces the run. If there is no short command, writes the
    /// session to a file and returns a command that opens it.
    func command(in challenge: BroadcastChallenge? = nil) throws(SystemFailure) -> SharedCommand {
        // Real nodes have already stored their run in a folder.
        if let resultsFolder {
            return SharedCommand(Self.command(["--replay", resultsFolder]), needing: .folder)
        }
        if let command = shortCommand(in: challenge) { return SharedCommand(command) }

        do {
            // A protocol file is passed as a file of its own.
            let protocolOption = scenario.protocolFile.map { ["--protocol", $0.path] } ?? []
            let sessionPath = try save(session(in: challenge))
            let arguments = ["--scenario", sessionPath] + protocolOption
            return SharedCommand(Self.command(arguments), needing: .file)
        } catch {
            // The file cannot be written, and a long command is better than none.
            guard let command = commandOfAnyLength(in: challenge) else { throw error }
            return SharedCommand(command)
        }
    }

    private func save(_ session: Session) throws(SystemFailure) -> String {
        guard let folder = UserFolder.state.path() else {
            throw SystemFailure("there is no folder for the session: HOME is not set")
        }

        let digest = String(session.digest ?? 0, radix: 36)
        let path = "\(folder)/\(digest).json"
        do {
            try Folder.create(folder)
            try Exports.Kind.json.write(session.json(with: report).prettyDescription, to: path)
        } catch {
            throw SystemFailure("'\(path)' cannot be written: \(error)")
        }
        return path
    }

    static func command(_ arguments: [String]) -> String { Launcher.dashboard.command(arguments) }
}

extension RunHistory {
    /// Shows the latest recorded moment. A seek never goes beyond that.
    fileprivate mutating func seekToRecordedEnd() { seek(to: .distantFuture) }

    /// Extends the recorded run by the events that are due at the instant of its end.
    fileprivate mutating func processPendingEventsAtEnd() { advance(to: end.instant) }
}
