/// A few words about one part of a scenario, such as `links 100 ms` with the topic `latency`.
///
/// The dashboard's header is a list of phrases. It finds those to shorten or omit by their topic.
package struct ScenarioPhrase: Hashable, Sendable {
    package enum Topic: Hashable, Sendable {
        case topology
        case dissemination
        /// A phrase such as `gossip to 2 peers every 1 s`.
        case antiEntropy
        /// The protocol's own way to bring nodes missed values: `repair by retries`.
        case ownRepair
        /// The notice that nothing brings nodes missed values.
        case noRepair
        case latency
        case bandwidth
        /// The pace of the clients, such as `100 requests/s`.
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
