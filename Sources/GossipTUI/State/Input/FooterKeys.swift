import Drawing
import Engine

/// The keys that the footer, the screen's last line, offers: `space pause  t topology  q quit`.
///
/// A view or a mode lists the actions that matter in it. The `KeyMap` has the key and the usual
/// word for each action. `Footer` draws as many of the keys as fit.
struct FooterKeys {
    /// The actions to show, most important first.
    var actions: [Action]
    /// The words that replace the usual words. There are three cases for an action:
    ///
    ///     no entry     the key has its usual word
    ///     "close"      the key has this word
    ///     nil          the key is left out
    var words: [Action: String?] = [:]

    // MARK: Lists of actions for the footers

    /// The actions that every footer begins with.
    static let leadingActions: [Action] = [
        .quit, .help(.toggle), .run(.returnToPrevious), .run(.shrink),
    ]

    static let experiments: [Action] = [
        .cluster(.nextTopology), .cluster(.togglePartition), .cluster(.broadcast(at: nil)),
        .cluster(.cycleBatchInterval), .run(.toggleRace),
    ]

    static let faults: [Action] = [.cluster(.killOrRestart), .cluster(.pauseOrResume)]

    static let steps: [Action] = [.time(.step(nil)), .time(.stepBack(nil))]

    static let messageCommands: [Action] = [
        .message(.alter(.drop)), .message(.alter(.duplicate)), .message(.delay),
    ]

    /// The least important actions, which fill the rest of a wide footer.
    static let common: [Action] = [
        .lesson(.openChapter(nil)), .time(.step(nil)), .time(.stepBack(nil)),
        .input(.openCommandLine("")),
        .time(.faster), .time(.slower), .time(.skip(.seconds(-1))), .time(.goLive), .run(.again),
        .output(.export(nil)),
    ]

    // MARK: Changing words

    /// Returns the footer with `word` for the key of `action`; nil leaves the key out.
    func relabeling(_ action: Action, _ word: String?) -> FooterKeys {
        var footer = self
        // `updateValue` stores a word of nil as an entry, which is how a key is left out.
        footer.words.updateValue(word, forKey: action)
        return footer
    }

    func hiding(_ action: Action) -> FooterKeys { relabeling(action, nil) }

    func applyingWords(_ bindings: [KeyBinding]) -> [KeyBinding] {
        bindings.map { binding in
            var relabeled = binding
            if let word = words[binding.action] { relabeled.footerWord = word }
            return relabeled
        }
    }

    // MARK: The footer of a view

    /// Returns the footer of the current view and protocol.
    static func usual(in state: DashboardState) -> FooterKeys {
        let run = state.run
        let view = run.views.current
        var footer = view.definition.footer(in: state)

        if run.views.mainPane == .uplink {
            footer.actions = [.view(.toggleUplink), .time(.togglePause)] + steps + footer.actions
            footer = footer.relabeling(.view(.toggleUplink), "close")
        } else if run.cluster.hasUplinks, view == .map || view == .nodes {
            footer.actions = [.view(.toggleUplink)] + footer.actions
        }

        footer.actions = leadingActions + footer.actions

        // The map is the first screen that a user sees. Its footer stays short, so that the keys
        // that matter stand out. The other views also offer the general keys.
        if view != .map {
            let pauseAndMenu: [Action] = [.time(.togglePause), .menu(.open)]
            footer.actions += KeyTable.ofViews.map(\.action) + pauseAndMenu + common
        }
        return footer.adjustingWords(to: run)
    }

    /// Returns the footer with words that suit the state of `run`, and without useless keys.
    private func adjustingWords(to run: RunState) -> FooterKeys {
        var footer = self

        // While the spread replaces the map, its key leads back to the map.
        if run.views.showsSpread { footer = footer.relabeling(.view(.toggleSpread), "map") }
        if run.cluster.hasPreviousRun {
            footer = footer.relabeling(.run(.returnToPrevious), "undo")
        }

        let snapshot = run.cluster.snapshot
        if snapshot.scenario.broadcastProtocol.traits.sending.decidesWhenToSend {
            footer = footer.hiding(.cluster(.cycleBatchInterval))
        }
        if snapshot.isTopologyUnused {
            footer = footer.hiding(.cluster(.nextTopology)).hiding(.cluster(.pickLinkEnd))
        }
        return footer
    }
}
