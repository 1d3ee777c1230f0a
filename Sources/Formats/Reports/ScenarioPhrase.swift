/// A few words about one part of a scenario, such as `links 100 ms` with the topic `latency`.
///
/// The dashboard's header is a list of phrases. It finds those to shorten or omit by their topic.
package struct ScenarioPhrase: Hashable, Sendable {
    package enum Topic: Hashable, Sendable {
        /// The flawed model of an earlier release.
        case legacyModel
        case topology
        case dissemination
        case antiEntropy
        /// A repair that belongs to the protocol.
        case ownRepair
        case noRepair
        case latency
        case bandwidth
        case load
        case seed
        case other
    }

    package let topic: Topic
    package var text: String

    package init(_ topic: Topic, _ text: String) {
        self.topic = topic
        self.text = text
    }

    package static let noRepair = ScenarioPhrase(.noRepair, "no anti-entropy")
}
