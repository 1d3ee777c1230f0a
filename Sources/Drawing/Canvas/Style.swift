/// The semantic style of a cell, which a theme maps to colours and attributes. The raw value
/// represents the style in the screens that tests compare.
///
/// A *filled* node is drawn in reverse video.
package enum Style: Unicode.Scalar, CaseIterable, Hashable, Sendable {
    // MARK: Text and lines

    case plain = "."
    /// The name of the program or of a pane.
    case title = "T"
    /// Borders, axes and other lines that frame the content.
    case frame = "f"
    /// Text that labels a number.
    case label = "l"
    /// Text of little interest: past, idle, not available.
    case faint = "-"
    /// A measured number.
    case metric = "F"
    /// A key to press.
    case key = "k"

    // MARK: Nodes and values

    /// A filled node that holds the value in focus.
    case holder = "H"
    /// A node that lacks the value in focus.
    case tile = "n"
    /// A filled node that made a mistake, or has been declared dead.
    case outdated = "O"
    /// A filled node that the failure detector suspects.
    case suspect = "S"
    /// A value that every node holds; an area whose nodes hold the value in focus.
    case informed = "I"
    /// Something that lags behind: a delivery that is blocked or late, a goal that is not met yet.
    case lagging = "P"
    /// A node or a place where a value is missing.
    case missing = "M"
    /// A node that is down, and messages to it.
    case crashed = "C"
    /// A node that is paused, and messages that wait for it.
    case paused = "Z"

    // MARK: Links and messages

    case link = "L"
    /// A link that the user has added, or is drawing.
    case addedLink = "A"
    /// The best of several results, such as the recommended settings.
    case best = "W"
    /// A link over which the value in focus has spread.
    case tree = "t"
    /// A link that a partition blocks.
    case cut = "X"
    case useful = "u"
    case redundant = "r"
    /// An anti-entropy message.
    case repair = "R"
    /// The message that brought the value in focus to the other side of a healed partition.
    case crossing = "G"
    /// The sender and the receiver of a `crossing` message, if no line joins them on the map.
    case crossingEnd = "E"
    /// The mark of a message while no value is in focus, and the values queued for the next batch.
    case message = "m"
    /// Text on a dark shade of `message`, as where queued values fill a node.
    case batch = "B"

    // MARK: Results and interaction

    /// A bar of a chart.
    case bar = "b"
    /// A run that the present run is compared with, such as the run before the user rewound it.
    case comparison = "g"
    /// A limit that is met.
    case pass = "p"
    /// A limit that is exceeded.
    case fail = "!"
    /// Something that needs attention.
    case warning = "w"
    /// The response to a key.
    case notice = "N"
    /// The node or entry that keys act upon.
    case selected = "s"
    /// The value in focus, wherever it appears. Other values have no colour.
    case focus = "a"

    // MARK: Arrival times

    /// The background of a node by the time at which it heard of the value in focus. The
    /// styles stand for the colours in `ArrivalColor.all`, in the same order.
    case heard0 = "0", heard1 = "1", heard2 = "2", heard3 = "3", heard4 = "4"
    case heard5 = "5", heard6 = "6", heard7 = "7", heard8 = "8", heard9 = "9"

    /// The styles from `heard0` to `heard9`, which must therefore be the last cases.
    package static let heard = Array(allCases.drop { $0 != .heard0 })
}
