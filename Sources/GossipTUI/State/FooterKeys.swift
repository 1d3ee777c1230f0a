import Drawing
import Engine

/// The keys that the footer, the screen's last line, offers: `space pause  t topology  q quit`.
///
/// A view or a mode lists the actions that matter in it. The keys and the usual words for those
/// actions come from the `KeyMap`, and `words` overrides single words.
struct FooterKeys {
    /// The actions to show, most important first.
    var actions: [Action]
    /// The words that replace those of the key table. An action without an entry keeps its usual
    /// word, and an entry of nil leaves the key out.
    var words: [Action: String?] = [:]

    /// The actions that every footer begins with.
    static let first: [Action] = [.quit, .help(.toggle), .run(.back), .run(.shrink)]

    /// The experiments with a cluster.
    static let experiments: [Action] = [
        .cluster(.nextTopology), .cluster(.toggleCut), .cluster(.broadcast(at: nil)),
        .cluster(.cycleBatchInterval), .run(.toggleRace),
    ]

    /// The faults of the selected node.
    static let faults: [Action] = [.cluster(.killOrRestart), .cluster(.pauseOrResume)]

    /// The steps forward and back.
    static let steps: [Action] = [.time(.step(nil)), .time(.stepBack(nil))]

    /// The actions on the selected message.
    static let messageCommands: [Action] = [
        .message(.alter(.drop)), .message(.alter(.duplicate)), .message(.delay),
    ]

    /// The actions that fill a wide footer in the other views.
    static let common: [Action] = [
        .lesson(.chapter(nil)), .time(.step(nil)), .time(.stepBack(nil)), .input(.type("")),
        .time(.faster), .time(.slower), .time(.skip(.seconds(-1))), .time(.goLive), .run(.again),
        .output(.export(nil)),
    ]

    /// Returns the footer with `word` for the key of `action`; nil leaves the key out.
    func calling(_ action: Action, _ word: String?) -> FooterKeys {
        var footer = self
        // A word of nil is stored too, because it differs from having no entry.
        footer.words.updateValue(word, forKey: action)
        return footer
    }

    /// Returns the bindings with the footer's words.
    func naming(_ bindings: [KeyBinding]) -> [KeyBinding] {
        bindings.map { binding in
            var named = binding
            if let word = words[binding.action] { named.footer = word }
            return named
        }
    }

    /// Returns the footer of the current view and protocol.
    static func usual(in state: DashboardState) -> FooterKeys {
        let run = state.run
        let view = run.views.current
        var footer = view.definition.footer(in: state)

        // The keys for the uplink go before those of the view.
        if run.views.mainPane == .uplink {
            footer.actions = [.view(.toggleUplink), .time(.togglePause)] + steps + footer.actions
            footer = footer.calling(.view(.toggleUplink), "close")
        } else if run.cluster.hasUplinks, view == .map || view == .nodes {
            footer.actions = [.view(.toggleUplink)] + footer.actions
        }

        footer.actions = first + footer.actions
        // The map is the first screen, where more keys would hide those that matter.
        if view != .map {
            let pauseAndMenu: [Action] = [.time(.togglePause), .menu(.open)]
            footer.actions += KeyTable.ofViews.map(\.action) + pauseAndMenu + common
        }

        // Rename the keys whose effect depends on the state.
        if run.views.showsSpread { footer = footer.calling(.view(.toggleSpread), "map") }
        if run.cluster.hasPreviousRun { footer = footer.calling(.run(.back), "undo") }

        // Leave out the keys for settings that the protocol ignores.
        if run.cluster.snapshot.scenario.broadcastProtocol.traits.sending.decidesWhenToSend {
            footer = footer.calling(.cluster(.cycleBatchInterval), nil)
        }
        // Protocols that choose their own peers ignore the topology.
        guard run.cluster.snapshot.isTopologyUnused else { return footer }
        return footer.calling(.cluster(.nextTopology), nil).calling(.cluster(.toggleLink), nil)
    }
}
