import Engine

/// The facts about a mode that code for all modes needs. The defaults are the playground's.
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

    /// True if the keys of the main screen work.
    var hasMainKeys = true
    var click = Click.broadcast
    var drag = Drag.cutOrLink
    /// True if a drag across links cuts them.
    var cutsAcrossLinks = true
    /// True if a command is a puzzle's move, which starts the run again and is graded at once.
    var commandsAreMoves = false
    /// True if the map follows a value that shows the effect of each command.
    var demonstratesCommands = true
    /// True if the run is the user's own, which the exit message repeats.
    var isUserRun = true
    /// True if the run gets a verdict when a challenge applies to it, or when it has real nodes.
    var isJudged = true
    /// True if a text accompanies the picture. The map then shows a value at any speed, or without
    /// values the failure detector, and the panes leave out what the text does not explain.
    var isNarrated = false
    /// True before a question is answered. The picture then predicts neither when a value
    /// will arrive nor whether it will.
    var withholdsAnswer = false
    /// The latency that a question is about; nil if there is none.
    var latencyMeasure: LatencyMeasure?
    /// True if a message can be selected, so that the sequence diagram has room for its details.
    var selectsMessages = true
    /// The text that the header shows instead of the time; nil for the time.
    var headerClock: String?
    /// The messages that the map marks as dropped.
    var drops: [MessageCommand] = []
}
