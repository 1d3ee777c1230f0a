package import Engine
import Text

/// The repairs that the map highlights, and the words for them.
///
/// A *repair* is a message, for example of anti-entropy, that brings a node values which it has
/// missed. A *trail* is the path of a message that was too quick to be seen in flight.
/// `ClusterPicture` draws the largest repairs among the trails as heavy lines.
extension ClusterPane {
    /// The largest number of repairs whose lines can be told apart.
    private static let maxRepairs = 3

    /// The trails of the repairs that brought the most values, largest first.
    var largestRepairTrails: [MessageTrail] {
        let all = trails.filter { $0.result == .repaired }
        return Array(all.sorted { $0.repairedCount > $1.repairedCount }.prefix(Self.maxRepairs))
    }

    /// Returns a sentence about the largest repair whose trail is on the map, in at most `columns`;
    /// nil if there is none, or if the map is about the value that crossed a cut.
    package func repairCaption(within columns: Int) -> StyledText? {
        guard arrivalAcrossCut == nil, let repair = largestRepairTrails.first else { return nil }

        let name = repairName.withCapitalInitial
        let source = snapshot.names[repair.source]
        let receiver = snapshot.names[repair.destination]
        let values = repair.repairedCount.groupedWithNoun("missing value")
        let sentences = [
            "from \(source) has brought \(values) to \(receiver).",
            "brought \(values) to \(receiver).",
        ].map { StyledText(name, .crossing) + .label(" \($0)") }
        return sentences.first { $0.columns <= columns }
    }

    /// The word for a message that repairs a loss.
    var repairName: String { snapshot.scenario.broadcastProtocol.repairName }
}

extension BroadcastProtocol {
    /// True if anti-entropy is switched on, which the screen calls *gossip*.
    package var hasGossip: Bool { antiEntropy != nil }

    /// The screen's word for what repairs losses, such as `gossip` or `retries`.
    package var repairName: String { hasGossip ? "gossip" : repair?.name ?? "repair" }
}
