import Engine
import Search

@testable import GossipTUI

/// Short ways to read and to set up the state of a mode.
extension DashboardState {
    var isIntro: Bool { run.mode == .intro(IntroMode()) }

    /// The race; nil in other modes. Setting it starts or ends the mode.
    var race: Race? {
        get { if case .race(let mode) = run.mode { mode.race } else { nil } }
        set {
            run.mode = newValue.map { .race(RaceMode(race: $0)) } ?? .playground(PlaygroundMode())
        }
    }

    /// The playground's state; a new one in other modes. Setting it enters the playground.
    var playground: PlaygroundMode {
        get { if case .playground(let mode) = run.mode { mode } else { PlaygroundMode() } }
        set { run.mode = .playground(newValue) }
    }

    /// The minimal run if it is on the screen; nil otherwise.
    var minimalRun: MinimalRun? {
        if case .minimalRun(let mode) = run.mode { mode.run } else { nil }
    }

    /// Applies `action` and shows its notice, whose time never runs out without a model.
    mutating func perform(_ action: Action) -> Effect? { perform(action, at: .now).effect }

    /// Enters `line` at the command line.
    mutating func type(_ line: String) -> Effect? {
        input.openCommandLine(with: line)
        return perform(.input(.runLine))
    }

    var headline: ProtocolState.Headline {
        MapView.headline(of: self).content(suspicion: run.suspicionView?.rumor)
    }
}
