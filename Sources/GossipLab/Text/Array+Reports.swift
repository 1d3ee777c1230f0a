import Engine
import Text

extension [NodeID] {
    /// Returns the names of the first `limit` nodes, for a report: `n3 n4 n8 …`.
    func names(limit: Int = 8) -> String { listed(atMost: limit) }
}

extension Array {
    /// Groups the elements by key, in the order of each key's first element. Grouped by
    /// first letter, `[bee, ant, bat]` gives `[(b, [bee, bat]), (a, [ant])]`.
    func grouped(by key: (Element) -> String) -> [(key: String, elements: [Element])] {
        let keys = map(key)
        var indicesByKey = Dictionary(grouping: indices) { keys[$0] }

        // A dictionary has no order, so each group is taken out where its key first occurs.
        var groups: [(key: String, elements: [Element])] = []
        for key in keys {
            guard let members = indicesByKey.removeValue(forKey: key) else { continue }
            groups.append((key, members.map { self[$0] }))
        }
        return groups
    }
}
