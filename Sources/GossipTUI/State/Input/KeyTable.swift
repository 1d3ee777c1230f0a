import Drawing
import Engine

/// The default key bindings. The help, the footer and the table in docs/reference/keys.md follow
/// these lists; `KeyMap` applies the user's configuration to them.
///
/// The arguments of a row are, in order:
///
///     "faster"            the name in a configuration file; nil if the keys cannot be rebound
///     ["+"], and: ["="]   the keys, and any aliases that the help does not show
///     "faster"            the description in the help
///     footer: "faster"    the word in the footer, if it has one
///     section: .time      the section of the help
///     .time(.faster)      the action
///
/// Users' configuration files depend on the names, so a name stays even if it does not match the
/// description: "projector" toggles the statistics.
///
/// An argument of nil in an action, as in `.broadcast(at: nil)`, leaves the choice to the
/// dashboard, which then takes, for example, the selected node or the next theme.
enum KeyTable {
    /// The keys of the main screen, in the order of the help and the footer.
    static let mainScreen = leading + ofViews + trailing

    /// The rows that views define for themselves, in their `definition`.
    static let ofViews = ViewKind.allCases.flatMap { $0.definition.keys }

    private static let leading: [KeyBinding] = [
        .init(
            "pause", [" "], "pause or resume", footer: "pause", section: .essential,
            .time(.togglePause)),
        .init(
            "step", ["."], "one step, then pause", footer: "step", section: .time, .time(.step(nil))
        ),
        .init(
            "step-back", [","], "one step back", footer: "back", section: .time,
            .time(.stepBack(nil))),
        .init("next-step-length", [";"], "next step length", section: .time, .time(.nextStepUnit)),
        .init(
            "second-back", ["["], "one second back", footer: "seek", section: .time,
            .time(.skip(.seconds(-1)))),
        .init("second-on", ["]"], "one second forward", section: .time, .time(.skip(.seconds(1)))),
        .init(
            "ten-seconds-back", ["{"], "ten seconds back", section: .time,
            .time(.skip(.seconds(-10)))),
        .init(
            "ten-seconds-on", ["}"], "ten seconds forward", section: .time,
            .time(.skip(.seconds(10)))),
        .init(
            "live", ["0"], "jump to the latest moment", footer: "live", section: .time,
            .time(.goLive)),
        .init(
            "faster", ["+"], and: ["="], "faster", footer: "faster", section: .time, .time(.faster)),
        .init(
            "slower", ["-"], and: ["_"], "slower", footer: "slower", section: .time, .time(.slower)),
        .init(
            "stop-at-mistake", ["!"], "stop your nodes at the next mistake", section: .time,
            .time(.stopAtMistake)),
        .init(
            "next-topology", ["t"], "next topology", footer: "topology", section: .essential,
            .cluster(.nextTopology)),
        .init(
            "previous-topology", ["T"], "previous topology", section: .cluster,
            .cluster(.previousTopology)),
        .init(
            "partition", ["p"], "partition in halves, or heal", footer: "partition",
            section: .essential, .cluster(.togglePartition)),
        .init(
            "other-cuts", ["C"], "other partitions", section: .cluster, .cluster(.openPartitionMenu)
        ),
        .init(
            "next-batch-interval", ["i"], "next batch interval", footer: "batch",
            section: .essential, .cluster(.cycleBatchInterval)),
        .init(
            "broadcast", ["b"], "broadcast at the selected node", footer: "broadcast",
            section: .essential, .cluster(.broadcast(at: nil))),
        .init(
            "spread", ["Y"], "the value's tree, or the map", footer: "spread", section: .essential,
            .view(.toggleSpread)),
        .init(
            "kill-node", ["x"], "kill or restart selected node", footer: "kill", section: .cluster,
            .cluster(.killOrRestart)),
        .init(
            "pause-node", ["z"], "pause or resume selected node", footer: "pause node",
            section: .cluster, .cluster(.pauseOrResume)),
        .init(
            "uplink", ["U"], "queue of the selected node", footer: "uplink", section: .cluster,
            .view(.toggleUplink)),
        .init(
            "link", ["a"], "add or remove a link", footer: "link", section: .essential,
            .cluster(.pickLinkEnd)),
        .init(
            "add-node", ["A"], "add a node at the selected one", section: .topology,
            .cluster(.addNode)),
        .init(
            "remove-node", ["X"], "remove the selected node", section: .topology,
            .cluster(.removeNode)),
        .init(
            "save", ["s"], "save the topology as DOT", footer: "save", section: .topology,
            .output(.saveTopology(nil))),
        .init(
            "follow-value", ["v"], "follow the newest value, or stop", section: .cluster,
            .selection(.toggleFollowing)),
        .init(
            "slowest-value", ["V"], "follow the slowest value", footer: "slowest value",
            section: .cluster, .selection(.slowestValue)),
        .init(
            "older-value", ["<"], "follow the previous value", section: .cluster,
            .selection(.olderValue)),
        .init(
            "newer-value", [">"], "follow the next value", section: .cluster,
            .selection(.newerValue)),
        .init(
            "next-message", ["o"], "select the next message", footer: "open", section: .essential,
            .message(.move(1))),
        .init(
            "previous-message", ["O"], "select the previous message", section: .cluster,
            .message(.move(-1))),
        .init(
            "drop", ["d"], "drop the selected message", footer: "drop", section: .essential,
            .message(.alter(.drop))),
        .init(
            "duplicate", ["D"], "duplicate the selected message", footer: "duplicate",
            section: .cluster, .message(.alter(.duplicate))),
        .init(
            "delay", ["W"], "delay the selected message", footer: "delay", section: .cluster,
            .message(.delay)),
        .init(
            "select-up", [.up, "k"], "select the node above", section: .cluster,
            .selection(.move(.up))),
        .init(
            "select-down", [.down, "j"], "select the node below", section: .cluster,
            .selection(.move(.down))),
        .init(
            "select-left", [.left, "h"], "select the node to the left", section: .cluster,
            .selection(.move(.left))),
        .init(
            "select-right", [.right, "l"], "select the node to the right", section: .cluster,
            .selection(.move(.right))),
        .init(
            "race", ["r"], "start or end a race", footer: "race", section: .essential,
            .run(.toggleRace)),
        .init(
            "wave", ["w"], "a wave through 1,024 nodes", footer: "wave", section: .time,
            .run(.openThousandNodes)),
        .init(
            "lesson", ["L"], "open or leave the lesson", footer: "lesson", section: .time,
            .lesson(.openChapter(nil))),
        .init(
            "again", ["R"], "run again with the same seed", footer: "again", section: .time,
            .run(.again)),
        .init(
            "new-seed", ["N"], "run again with a new seed", footer: "new seed", section: .time,
            .run(.newSeed)),
        .init("shortest-run", ["S"], "shrink to a minimal run", section: .time, .run(.shrink)),
        .init(
            "take-back", ["u"], "back to the previous run", section: .time, .run(.returnToPrevious)),
        .init(
            "menu", [.enter], "menu of all settings", footer: "settings", section: .essential,
            .menu(.open)),
        .init(
            "command-line", [":"], "command line, Tab completes", footer: "command",
            section: .essential, .input(.openCommandLine(""))),
        // A terminal sends the Tab key as Ctrl-I.
        .init(
            "next-tab", [.control("i")], "next view", footer: "view", section: .essential,
            .view(.next)),
        .init("previous-tab", [.backTab], "previous view", section: .views, .view(.previous)),
        .init("tab-flight", ["1"], "messages", section: .views, .view(.show(.messages))),
        .init("tab-node", ["2"], "nodes: the selected node", section: .views, .view(.show(.node))),
        .init(
            "tab-value", ["3"], "statistics: path of a value", section: .views, .view(.show(.value))
        ),
        .init("tab-load", ["4"], "nodes: load of each node", section: .views, .view(.show(.load))),
        .init(
            "tab-trade", ["5"], "statistics: trade-off", section: .views, .view(.show(.tradeOff))),
        .init(
            "front", ["F"], "find the best settings", footer: "best settings", section: .views,
            .pareto(.toggleSearch)),
        .init("tab-log", ["6"], "log", section: .views, .view(.show(.log))),
    ]

    private static let trailing: [KeyBinding] = [
        .init(
            "next-latency-scale", ["y"], "linear or logarithmic axis", footer: "axis",
            section: .screen, .display(.nextLatencyScale)),
        .init(
            "histogram", ["H"], "next measure of the histogram", footer: "measure",
            section: .screen, .display(.histogram(nil))),
        .init(
            "next-log-filter", ["/"], "next filter of the log", footer: "filter", section: .views,
            .view(.filterLog(nil))),
        .init(
            "full-details", ["f"], "main pane on the whole screen", footer: "zoom", section: .views,
            .view(.zoom(nil))),
        .init(
            "projector", ["P"], "statistics, or the map", section: .views, .view(.toggleStatistics)),
        .init(
            "scroll-back", [.pageUp], "scroll log or values back", footer: "scroll",
            section: .views, .view(.scroll(-10))),
        .init(
            "scroll-forward", [.pageDown], "scroll log or values forward", section: .views,
            .view(.scroll(10))),
        .init(
            "mouse", ["m"], "mouse on, or off to copy text", section: .screen,
            .display(.toggleMouse)),
        .init("next-theme", ["c"], "next colour theme", section: .screen, .display(.theme(nil))),
        .init(
            "next-glyphs", ["g"], "next set of symbols", section: .screen, .display(.glyphs(nil))),
        .init(
            "export", ["e"], "export screen, session, statistics", footer: "export",
            section: .screen, .output(.export(nil))),
        .init("redraw", [.control("l")], "redraw the screen", section: .screen, .display(.redraw)),
        .init("help", ["?"], "this help", footer: "help", section: .screen, .help(.toggle)),
        .init("close", [.escape], "close, or hide the earlier run", section: .screen, .close),
        .init(
            "quit", ["q"], and: [.control("c")], "quit (or Ctrl-C)", footer: "quit",
            section: .essential, .quit),
    ]

    /// The footer's entries while the menu of settings is open.
    ///
    /// These rows are only displayed: their actions identify them, but are not performed.
    static let menu: [KeyBinding] = [
        .init(
            nil, [.up, .down], "choose a line", footer: "choose", section: .screen,
            .menu(.choose(1))),
        .init(
            nil, [.left, .right], "change it", footer: "change", section: .screen, .menu(.change(1))
        ),
        .init(nil, [.enter], "type a value", footer: "type", section: .screen, .menu(.typeValue)),
        .init(nil, [.escape], "close the menu", footer: "close", section: .screen, .close),
    ]

    /// The keys of the partition menu, in the order of its entries.
    static let partitionMenu: [KeyBinding] = [
        .init(
            nil, ["1"], "one: isolate a random node", section: .partition,
            .cluster(.partition(.one))),
        .init(
            nil, ["2"], "third: isolate less than a third", section: .partition,
            .cluster(.partition(.minorityThird))),
        .init(
            nil, ["3"], "half: neighbours stay together", section: .partition,
            .cluster(.cutInHalves)),
        .init(
            nil, ["4"], "ring: overlapping majorities", section: .partition,
            .cluster(.partition(.majoritiesRing))),
        // The partition called `majority` cuts the cluster into two random halves.
        .init(
            nil, ["5"], "mixed: two random halves", section: .partition,
            .cluster(.partition(.majority))),
        .init(nil, ["0"], "heal: all links work again", section: .partition, .cluster(.heal)),
        .init(nil, [.escape], and: ["C"], "close this menu", section: .partition, .close),
    ]
}
