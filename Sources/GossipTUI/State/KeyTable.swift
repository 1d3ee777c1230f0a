import Drawing
import Engine

/// The default key bindings. The help, the footer and the table in docs/guides/watch.md follow
/// these lists; `KeyMap` applies the user's configuration to them.
enum KeyTable {
    /// The keys of the main screen, in the order of the help and the footer.
    static let watching: [KeyBinding] = [
        .init("pause", [" "], "pause or resume", footer: "pause", .essential, .togglePause),
        .init("step", ["."], "one step, then pause", footer: "step", .time, .step(nil)),
        .init("step-back", [","], "one step back", footer: "back", .time, .stepBack(nil)),
        .init("next-step-length", [";"], "next step length", .time, .nextStepUnit),
        .init("second-back", ["["], "one second back", footer: "seek", .time, .skip(.seconds(-1))),
        .init("second-on", ["]"], "one second forward", .time, .skip(.seconds(1))),
        .init("ten-seconds-back", ["{"], "ten seconds back", .time, .skip(.seconds(-10))),
        .init("ten-seconds-on", ["}"], "ten seconds forward", .time, .skip(.seconds(10))),
        .init("live", ["0"], "jump to the latest moment", footer: "live", .time, .goLive),
        .init("faster", ["+"], and: ["="], "faster", footer: "faster", .time, .faster),
        .init("slower", ["-"], and: ["_"], "slower", footer: "slower", .time, .slower),
        .init(
            "stop-at-mistake", ["!"], "stop your nodes at the next mistake", .time, .stopAtMistake),
        .init(
            "next-topology", ["t"], "next topology", footer: "topology", .essential, .nextTopology),
        .init("previous-topology", ["T"], "previous topology", .cluster, .previousTopology),
        .init(
            "next-batch-interval", ["i"], "next batch interval", footer: "batch", .essential,
            .cycleBatchInterval),
        .init(
            "partition", ["p"], "partition in halves, or heal", footer: "partition", .essential,
            .toggleCut),
        .init("other-cuts", ["C"], "other partitions", .cluster, .openPartitionMenu),
        .init(
            "broadcast", ["b"], "broadcast at the selected node", footer: "broadcast", .essential,
            .broadcast(at: nil)),
        .init(
            "kill-node", ["x"], "kill or restart selected node", footer: "kill", .cluster,
            .killOrRestart),
        .init(
            "pause-node", ["z"], "pause or resume selected node", footer: "stall", .cluster,
            .pauseOrResume),
        .init("link", ["a"], "add or remove a link", footer: "link", .essential, .toggleLink),
        .init("add-node", ["A"], "add a node at the selected one", .topology, .addNode),
        .init("remove-node", ["X"], "remove the selected node", .topology, .removeNode),
        .init(
            "save", ["s"], "save the topology as DOT", footer: "save", .topology, .saveTopology(nil)
        ),
        .init("follow-value", ["v"], "follow the newest value, or stop", .cluster, .toggleValue),
        .init(
            "slowest-value", ["V"], "follow the slowest value", footer: "slowest value", .cluster,
            .slowestValue),
        .init("older-value", ["<"], "follow the previous value", .cluster, .olderValue),
        .init("newer-value", [">"], "follow the next value", .cluster, .newerValue),
        .init(
            "next-message", ["o"], "select the next message", footer: "open", .essential,
            .message(.move(1))),
        .init(
            "previous-message", ["O"], "select the previous message", .cluster, .message(.move(-1))),
        .init(
            "drop", ["d"], "drop the selected message", footer: "drop", .essential,
            .message(.alter(.drop))),
        .init(
            "duplicate", ["D"], "duplicate the selected message", footer: "duplicate", .cluster,
            .message(.alter(.duplicate))),
        .init(
            "delay", ["W"], "delay the selected message", footer: "delay", .cluster,
            .message(.delay)),
        .init("select-up", [.up, "k"], "select the node above", .cluster, .select(.up)),
        .init("select-down", [.down, "j"], "select the node below", .cluster, .select(.down)),
        .init(
            "select-left", [.left, "h"], "select the node to the left", .cluster, .select(.left)),
        .init(
            "select-right", [.right, "l"], "select the node to the right", .cluster, .select(.right)
        ),
        .init("race", ["r"], "start or end a race", footer: "race", .essential, .toggleRace),
        .init("wave", ["w"], "a wave through 1,024 nodes", footer: "wave", .time, .wave),
        .init("lesson", ["L"], "open or leave the lesson", footer: "lesson", .time, .lesson(nil)),
        .init("again", ["R"], "run again with the same seed", footer: "again", .time, .again),
        .init("new-seed", ["N"], "run again with a new seed", footer: "new seed", .time, .newSeed),
        .init("shortest-run", ["S"], "shrink to a minimal run", .time, .shrinkRun),
        .init("take-back", ["u"], "back to the previous run", .time, .popRun),
        .init("menu", [.enter], "menu of all settings", footer: "menu", .essential, .openMenu),
        .init(
            "command-line", [":"], "command line, Tab completes", footer: "command", .essential,
            .type("")),
        .init(
            "next-tab", [.control("i")], "next view", footer: "view", .essential, .nextView),
        .init("previous-tab", [.backTab], "previous view", .views, .previousView),
        .init("tab-flight", ["1"], "messages", .views, .show(.messages)),
        .init("tab-node", ["2"], "nodes: the selected node", .views, .show(.node)),
        .init("tab-value", ["3"], "statistics: path of a value", .views, .show(.value)),
        .init("tab-load", ["4"], "nodes: load of each node", .views, .show(.load)),
        .init("tab-trade", ["5"], "statistics: trade-off", .views, .show(.tradeOff)),
        .init(
            "front", ["F"], "find the best settings", footer: "best settings", .views, .searchFront),
        .init("tab-log", ["6"], "log", .views, .show(.log)),
        .init(
            "next-latency-scale", ["y"], "linear or logarithmic axis", footer: "axis", .screen,
            .nextLatencyScale),
        .init(
            "histogram", ["H"], "next measure of the histogram", footer: "measure", .screen,
            .histogram(nil)),
        .init(
            "next-log-filter", ["/"], "next filter of the log", footer: "filter", .views, .log(nil)),
        .init(
            "full-details", ["f"], "main pane on the whole screen", footer: "zoom", .views,
            .zoom(nil)),
        .init("projector", ["P"], "statistics, or the map", .views, .toggleStatistics),
        .init(
            "scroll-back", [.pageUp], "scroll log or values back", footer: "scroll", .views,
            .scroll(-10)),
        .init("scroll-forward", [.pageDown], "scroll log or values forward", .views, .scroll(10)),
        .init("mouse", ["m"], "mouse on, or off to copy text", .screen, .toggleMouse),
        .init("next-theme", ["c"], "next colour theme", .screen, .theme(nil)),
        .init("next-glyphs", ["g"], "next set of symbols", .screen, .glyphs(nil)),
        .init(
            "export", ["e"], "export screen, session, statistics", footer: "export", .screen,
            .export(nil)),
        .init("redraw", [.control("l")], "redraw the screen", .screen, .redraw),
        .init("help", ["?"], "this help", footer: "help", .screen, .toggleHelp),
        .init("close", [.escape], "close, or hide the earlier run", .screen, .close),
        .init(
            "quit", ["q"], and: [.control("c")], "quit (or Ctrl-C)", footer: "quit", .essential,
            .quit),
    ]

    /// The keys of the menu of parameters, for the footer.
    static let menu: [KeyBinding] = [
        .init(nil, [.up, .down], "choose a line", footer: "choose", .screen, .chooseParameter(1)),
        .init(nil, [.left, .right], "change it", footer: "change", .screen, .changeParameter(1)),
        .init(nil, [.enter], "type a value", footer: "type", .screen, .typeParameter),
        .init(nil, [.escape], "close the menu", footer: "close", .screen, .close),
    ]

    /// The keys of the partition menu, in the order of its entries.
    static let partitionMenu: [KeyBinding] = [
        .init(nil, ["1"], "one: isolate a random node", .partition, .partition(.one)),
        .init(
            nil, ["2"], "third: isolate less than a third", .partition,
            .partition(.minorityThird)),
        .init(nil, ["3"], "half: neighbours stay together", .partition, .cutInHalves),
        .init(
            nil, ["4"], "ring: overlapping majorities", .partition,
            .partition(.majoritiesRing)),
        .init(
            nil, ["5"], "mixed: two random halves", .partition, .partition(.majority)),
        .init(nil, ["0"], "heal: all links work again", .partition, .heal),
        .init(nil, [.escape], and: ["C"], "close this menu", .partition, .close),
    ]
}
