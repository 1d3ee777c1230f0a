import Text

/// A protocol file, with its settings.
///
/// The engine keeps the state of each node as a `StoredNode`, and a `ProtocolRunner` computes the
/// next state. A copy of a run therefore includes the Python nodes, and the run can be rewound or
/// branched like that of a built-in protocol.
package struct ProtocolFile: Hashable, Sendable {
    /// A setting of the protocol, with its value as the user would write it.
    package struct Setting: Hashable, Sendable {
        package enum Kind: Hashable, Sendable {
            case flag
            case number
            case text
        }

        package let name: String
        package let value: String
        package let kind: Kind

        package init(_ name: String, _ value: String, _ kind: Kind) {
            self.name = name
            self.value = value
            self.kind = kind
        }
    }

    /// The facts about the file's code that can be known without running a node. A *handler* is the
    /// method that a message or a timer calls.
    package struct Declarations: Sendable {
        /// The first line of the class's documentation; may be empty.
        package var summary = ""
        /// The settings with their default values, in the order of the file.
        package var settings: [Setting] = []
        /// The verbs and timers that have a handler.
        package var handlers: [String] = []
        /// The verbs whose messages the network neither loses nor duplicates.
        package var reliableVerbs: [String] = []
        /// The verbs whose messages bring values that dissemination has missed.
        package var repairVerbs: [String] = []
        /// False if starting a node would do nothing.
        package var needsStartEvent = true
        package var handlesStopEvent = false
        /// False if the nodes ignore the values of clients.
        package var spreadsValues = true
        /// False if the code never reads the neighbours that the topology gives a node.
        package var readsNeighbors = true
        /// False if the code never sets a timer, so that a node sends only in response to a
        /// message.
        package var setsTimers = true
        /// The names under which the code records measurements with `self.record`. A name that the
        /// code only computes while it runs is missing.
        package var recordNames: [String] = []
        /// The name of the protocol's class if the file has several; otherwise empty.
        package var className = ""
        /// The version of Python that runs the file, such as `3.11`.
        package var pythonVersion = ""
        /// The paths of the file and of the files beside it that it imports.
        package var paths: [String] = []
        /// the events of different nodes must keep their order.
        package var hasSideEffects = false

        package init() {}
    }

    /// The path as the user gave it.
    package var path: String
    /// A hash of all the code. Stored runs identify the code by `hash`, which is usually the same.
    package let hash: String
    /// The facts about the code; nil if the code was not loaded, because a stored run only names
    /// the file.
    package let declarations: Declarations?
    package var runner: any ProtocolRunner
    /// The settings that the user has given, in the order of the file.
    package var settings: [Setting] = []

    package init(
        path: String, hash: String, declarations: Declarations?, runner: any ProtocolRunner
    ) {
        self.path = path
        self.hash = hash
        self.declarations = declarations
        self.runner = runner
    }

    /// The name of the file, without its folder.
    package var name: String { path.pathParts.name }

    /// The given settings as `--set` takes them: `fanout=4`.
    package var assignments: [String] { settings.map { "\($0.name)=\($0.value)" } }

    /// Returns the given value of a setting, or else its default; nil unless that is a number.
    func numericSetting(_ name: String) -> Double? {
        let defaults = declarations?.settings ?? []
        let given = settings.first { $0.name == name }
        guard let setting = given ?? defaults.first(where: { $0.name == name }) else { return nil }
        return Double(setting.value)
    }

    /// Returns true if both have the same code, path and settings, whatever their runners.
    package static func == (left: Self, right: Self) -> Bool {
        left.hash == right.hash && left.path == right.path && left.assignments == right.assignments
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(hash) }
}
