import Engine

/// The facts about a mode that code for all modes needs. The defaults are those of the playground.
///
/// Such code asks for a trait instead of testing for a mode. For example, a `click` on a node
/// broadcasts in the playground, and crashes the node in some puzzles.
struct ModeTraits {
    /// The meaning of a click on a node.
    enum Click {
        case broadcast
        case crash
        case nothing
    }

    /// The meaning of a drag from one node to another.
    enum Drag {
        /// Cuts or heals a link of the topology, and adds or removes any other link.
        case cutOrLink
        /// Adds or removes the link.
        case link
        /// Drops or restores the first message between the nodes.
        case drop
    }

    var hasMainKeys = true
    var click = Click.broadcast
    var drag = Drag.cutOrLink
    /// True if a drag that begins beside the nodes cuts the links that it crosses.
    var cutsAcrossLinks = true
    /// True if a command is a puzzle's move, which starts the run again and is graded at once.
    var commandsAreMoves = false
    /// True if the dashboard shows the effect of a command by itself: it may broadcast a value for
    /// the map to follow, or start a new run if the present run cannot show the effect.
    var mayBroadcastOrStartNewRun = true
    /// True if the run is the user's own, and not a prepared one such as a lesson's. On quitting,
    /// the program may print the command that repeats such a run.
    var isUserRun = true
    /// True if the run may get a verdict. It gets one only if a challenge applies to it, or if its
    /// nodes are real.
    var allowsVerdict = true
    /// True if a lesson's text explains the picture. Among the consequences:
    ///
    /// * The map follows a value even at a speed that is otherwise too high for that.
    /// * In a run without values, the map shows the failure detector, if there is one.
    /// * The panes leave out some details, which the text does not explain.
    var isNarrated = false
    /// True if the map follows a value even under load, because the screen is about single values.
    var isAboutSingleValues = false
    /// True while a lesson's question is unanswered. The picture must not give the answer away, so
    /// the map's legend has no times, for example, and its caption names no obstacle.
    var withholdsAnswer = false
    /// The kind of latency that a lesson's question is about; nil if there is none.
    var latencyMeasure: LatencyMeasure?
    /// True if the user can select a message. The sequence diagram then reserves rows for the
    /// details of the selected message.
    var selectsMessages = true
    /// The text that the header shows instead of the time; nil for the time.
    var headerClock: String?
    /// The messages that the moves of a puzzle drop, which the map marks.
    var drops: [MessageCommand] = []
}
