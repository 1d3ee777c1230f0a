import ArgumentParser
package import Engine
import JSON

/// The facts on which the dashboard's comparison depends, apart from the history of its run.
///
/// After a change, the dashboard compares the cluster with and without it. There are two kinds:
///
/// - A change within the run, such as a switch of topology, is one of the run's commands.
/// - A change such as another number of nodes starts a new run. That run is compared with the run
///   that it replaced, its *predecessor*.
///
/// A session stores these facts, and so reopens with the same comparison:
///
///     "predecessor": {"topology": "grid", …},
///     "closed-comparison": {"us": 1200000, "commands": 1}
package struct ComparisonFacts: Equatable, Sendable {
    /// The scenario of the run that this run replaced; nil if the two are not compared.
    @Indirect package var predecessor: Scenario?
    /// The change whose comparison has been closed, with Esc or by reloading a protocol file.
    package var closedChange: ChangeID?

    package init() {}
}

/// Identifies a change, such as a switch of topology, by its place in its run.
package struct ChangeID: Hashable, Sendable {
    /// The place of a change that has started the run: at time 0, before all commands.
    package static let newRun = ChangeID(start: .zero, commandCount: 0)

    package let start: Instant
    /// The number of commands up to the change, which tells simultaneous changes apart.
    let commandCount: Int

    package init(start: Instant, commandCount: Int) {
        self.start = start
        self.commandCount = commandCount
    }
}

extension ComparisonFacts {
    /// Reads the facts from the JSON of a session. `stored` is the session's scenario as the JSON
    /// has it, and `loaded` is the same scenario with the code of its protocol file.
    init(in json: JSONValue, stored: Scenario, loaded: Scenario) throws {
        // Swift 6.2 crashes if this initializer assigns to its own wrapped property.
        var facts = ComparisonFacts()
        if let member = json.value(at: "predecessor") {
            facts.predecessor = try Self.predecessor(in: member, stored: stored, loaded: loaded)
        }
        if let member = json.value(at: "closed-comparison") {
            facts.closedChange = try Self.change(in: member)
        }
        self = facts
    }

    func added(to session: JSONValue) -> JSONValue {
        let withPredecessor = session.appendingMember("predecessor", predecessor?.json)
        guard let closedChange else { return withPredecessor }

        let closed: JSONValue = [
            "us": JSONValue(closedChange.start.microseconds),
            "commands": JSONValue(closedChange.commandCount),
        ]
        return withPredecessor.appendingMember("closed-comparison", closed)
    }

    /// Reads the predecessor's scenario; nil if it needs a protocol file that is not loaded.
    private static func predecessor(in json: JSONValue, stored: Scenario, loaded: Scenario) throws
        -> Scenario?
    {
        let predecessor: Scenario
        do {
            predecessor = try Scenario(json, allowsNoTimeLimit: true)
        } catch {
            throw ValidationError("in 'predecessor', \(error)")
        }

        guard let neededFile = predecessor.protocolFile else { return predecessor }

        // Reading a session must not start code that the user has not named. So the predecessor can
        // only share the file that has been loaded for the session itself.
        let isSameFile = neededFile.path == stored.protocolFile?.path
        guard isSameFile, let loadedFile = loaded.protocolFile else { return nil }
        return predecessor.swappingProtocolFile(neededFile, with: loadedFile)
    }

    /// Reads `{"us": 1200000, "commands": 1}`.
    private static func change(in json: JSONValue) throws -> ChangeID {
        guard let microseconds = json.value(at: "us")?.integer,
            let commandCount = json.value(at: "commands")?.integer
        else {
            throw ValidationError("'closed-comparison' needs the integers 'us' and 'commands'")
        }

        return ChangeID(
            start: Instant(microseconds: Int64(microseconds)), commandCount: commandCount)
    }
}
