/// The messages and bytes that nodes have sent, by kind. They are part of `TrafficCounts`, whose
/// `byKind` gives the finished list.
///
/// The kind of a message is its verb in lower case, such as Plumtree's `graft`. Without a verb, the
/// kind is `push` if the message belongs to dissemination, and otherwise `anti-entropy`.
package struct KindCounts: Hashable, Sendable {
    /// The counts of one kind.
    package struct Entry: Hashable, Sendable {
        package let kind: String
        package fileprivate(set) var messageCount = 0
        package fileprivate(set) var byteCount = 0

        package init(kind: String, messageCount: Int = 0, byteCount: Int = 0) {
            self.kind = kind
            self.messageCount = messageCount
            self.byteCount = byteCount
        }

        /// Returns the entry with the name that screens and reports give its kind under `rule`.
        package func displayed(under rule: DisseminationRule) -> Entry {
            Entry(
                kind: rule.displayName(ofVerb: kind), messageCount: messageCount,
                byteCount: byteCount)
        }
    }

    package static let push = "push"
    package static let antiEntropy = "anti-entropy"

    /// The counts so far, in the order of their first messages. Here, the `kind` of an entry is
    /// `anti-entropy` or a verb as it was sent, which need not be in lower case.
    ///
    /// Pushes without a verb have no entry, so that sending them costs no time here. `byKind`
    /// computes their counts by subtracting the entries from the totals.
    fileprivate var entries: [Entry] = []
    /// The index in `entries` of the latest kind, which saves a search if the kind repeats. It is
    /// only a cache, so equality and hashing ignore it.
    private var latestIndex = 0

    package static func == (left: Self, right: Self) -> Bool { left.entries == right.entries }

    package func hash(into hasher: inout Hasher) { hasher.combine(entries) }

    /// Counts a sent message, unless it is a push without a verb.
    @inline(__always)
    mutating func count(_ content: Message.Content, bytes: Int) {
        if !content.controlMessages.isEmpty {
            // A message with several verbs counts under the first.
            add(kind: content.controlMessages[0].verb, bytes: bytes)
        } else if content.isAntiEntropy {
            add(kind: Self.antiEntropy, bytes: bytes)
        }
    }

    private mutating func add(kind: String, bytes: Int) {
        if entries.isEmpty || entries[latestIndex].kind != kind {
            if let index = entries.firstIndex(where: { $0.kind == kind }) {
                latestIndex = index
            } else {
                latestIndex = entries.count
                entries.append(Entry(kind: kind))
            }
        }
        entries[latestIndex].messageCount += 1
        entries[latestIndex].byteCount += bytes
    }

    /// Subtracts the counts of `part`. Each verb of `part` must also occur in these counts.
    mutating func subtract(_ part: KindCounts) {
        for entry in part.entries {
            guard let index = entries.firstIndex(where: { $0.kind == entry.kind }) else { continue }
            entries[index].messageCount -= entry.messageCount
            entries[index].byteCount -= entry.byteCount
        }
    }
}

extension Message.Content {
    @inline(__always)
    var isAntiEntropy: Bool { kind != .dissemination && controlMessages.isEmpty }
}

extension TrafficCounts {
    var antiEntropyCount: Int {
        kinds.entries.first { $0.kind == KindCounts.antiEntropy }?.messageCount ?? 0
    }

    /// The share of the kind `anti-entropy` in the messages between nodes.
    package var antiEntropyShare: Double {
        Double(antiEntropyCount) / Double(max(1, serverSendCount))
    }

    /// The messages between nodes, including duplicates, that have neither arrived nor been
    /// dropped.
    var inFlightCount: Int {
        serverSendCount + duplicateCount - serverReceiveCount - cutCount - lostCount - downCount
    }

    /// The kinds of which messages were sent: `push` first, and the others by name.
    package var byKind: [KindCounts.Entry] {
        // The pushes without a verb are not counted, so they are the total minus all entries.
        var all = [
            KindCounts.Entry(
                kind: KindCounts.push,
                messageCount: kinds.entries.reduce(serverSendCount) { $0 - $1.messageCount },
                byteCount: kinds.entries.reduce(sentBytes) { $0 - $1.byteCount })
        ]

        // Verbs that differ only in case are one kind.
        for entry in kinds.entries {
            let kind = entry.kind.lowercased()
            if let index = all.firstIndex(where: { $0.kind == kind }) {
                all[index].messageCount += entry.messageCount
                all[index].byteCount += entry.byteCount
            } else {
                all.append(
                    KindCounts.Entry(
                        kind: kind, messageCount: entry.messageCount, byteCount: entry.byteCount))
            }
        }

        let pushes = all.prefix(1)
        let others = all.dropFirst().sorted { $0.kind < $1.kind }
        return (pushes + others).filter { $0.messageCount > 0 }
    }
}
