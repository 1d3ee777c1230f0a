/// The reason why some live node lacks a value, or `complete` if none does. `ValueSurvey` decides
/// the state, and views and reports put it into words.
///
/// Four properties group the states, and they overlap:
///
///                                 isMoving   isUnderWay   isStranded   hasStopped
///     in flight                      x           x
///     waiting for validation         x           x
///     waiting for a repair                       x            x
///     waiting for anything else                  x
///     blocked                                                 x
///     died out, unreachable,                                  x            x
///       lost, split brain
package enum ValueState: Hashable, Sendable {
    /// Every live node holds it.
    case complete
    /// A message is bringing it to a node that lacks it, or is offering or requesting it.
    case inFlight
    /// A node will send it later.
    case waiting(for: AwaitedEvent)
    /// It would spread further, but for an active fault.
    case blocked(by: Obstacle)
    /// No node will send it again, and no dropped message or crash is to blame. `isCutOff` is true
    /// if the value began during a cut. Some protocols send nothing across a cut that they have
    /// noticed, so a cut can stop a value without any lost message.
    case diedOut(isCutOff: Bool)
    /// No link of the topology leads from its holders to another node.
    case unreachable
    /// No node will send it again, after a message was dropped or a node crashed.
    case lost(DropReason)
    /// Its holders and the other nodes have declared each other dead, and no longer make contact.
    case splitBrain
    /// Its fate cannot be foreseen, as with real programs, or a protocol file with timers.
    case unknown

    /// The kind of fault that blocks a value.
    package enum Obstacle: Hashable, Sendable {
        case cut
        case pause
        case crash
    }

    /// True if it reaches no further node without a new command or fault.
    package var hasStopped: Bool {
        switch self {
        case .diedOut, .unreachable, .lost, .splitBrain: true
        case .complete, .inFlight, .waiting, .blocked, .unknown: false
        }
    }

    /// True if it is in flight or waiting.
    package var isUnderWay: Bool {
        if case .waiting = self { return true }
        return self == .inFlight
    }

    /// True if it is in flight, or is sent on as soon as a node has validated it.
    package var isMoving: Bool { self == .inFlight || self == .waiting(for: .validation) }

    /// True if dissemination has failed to deliver it: it has stopped, is blocked, or waits for a
    /// repair.
    package var isStranded: Bool {
        switch self {
        case .waiting(let event): event.isRepair
        case .blocked, .diedOut, .unreachable, .lost, .splitBrain: true
        case .complete, .inFlight, .unknown: false
        }
    }

    /// Returns the words that follow the subject in a sentence about `count` values in this state.
    /// In "3 values wait for a batch", they are "wait for a batch".
    package func verbPhrase(count: Int = 1) -> String {
        let are = count == 1 ? "is" : "are"
        let were = count == 1 ? "was" : "were"
        let wait = count == 1 ? "waits" : "wait"
        let have = count == 1 ? "has" : "have"

        return switch self {
        case .complete: "\(have) reached all nodes"
        case .inFlight: "\(are) in flight"
        case .waiting(let event): "\(wait) for \(event.noun)"
        case .blocked(.cut): "\(are) blocked by the cut"
        case .blocked(.pause): "\(are) blocked by a paused node"
        case .blocked(.crash): "\(are) blocked by a crashed node"
        case .diedOut(let isCutOff): isCutOff ? "died out during a cut" : "died out"
        case .unreachable: "\(have) no path to others"
        case .lost(.cut): "\(were) lost at a cut"
        case .lost(.lost): "\(were) lost with a message"
        case .lost(.down): "\(were) lost in a crash"
        case .splitBrain: "will not arrive, because the sides consider each other dead"
        case .unknown: "\(have) not reached all nodes"
        }
    }
}
