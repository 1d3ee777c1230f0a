package import Engine
package import Workloads

extension ProcessRun {
    package enum Notification: Sendable {
        /// An event of the simulation. If it concerns a message between nodes, `text` is the body.
        /// If it concerns a client's operation, the `ClientMessage` is the request or the reply.
        case event(TimedEvent, text: [UInt8]?, ClientMessage?)
        case mistake(Mistake)
        /// The operations that show the first violation of consistency, if no mistake explains it.
        case counterexample(Counterexample)
        /// A mistake that has proved false.
        case withdrawn(Mistake)
        case forwarded(ForwardedMessage)
        /// A message to or from a client, if `TestPlan.reportsClientMessages` is true.
        case clientMessage(from: String, to: String, body: [UInt8])

        var blamesNode: Bool {
            switch self {
            case .mistake, .counterexample: true
            case .event, .withdrawn, .forwarded, .clientMessage: false
            }
        }
    }
}
