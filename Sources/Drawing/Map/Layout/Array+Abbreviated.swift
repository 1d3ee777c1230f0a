import Text

/// The shortening of node labels, for a graph whose nodes have no room for their full names.
extension Array where Element == String {
    /// Returns the labels in at most `columns` each, so that they still differ if possible.
    ///
    /// If a label is too long and all labels end in the same part of a domain name, such as `.com`,
    /// that part goes first. A label that is still too long gets one of its `abbreviations`.
    func abbreviated(to columns: Int) -> [String] {
        let domain = first?.split(separator: ".").last.map { ".\($0)" } ?? "."
        let needsShortening = count > 1 && contains { $0.displayWidth > columns }
        if needsShortening, allSatisfy({ $0.hasSuffix(domain) && $0.count > domain.count }) {
            return map { String($0.dropLast(domain.count)) }.abbreviated(to: columns)
        }

        // Each label takes its first candidate that no other label has, or else its last one.
        let candidates = map { Self.abbreviations(of: $0, within: columns) }
        var labelCounts: [String: Int] = [:]
        for candidate in candidates.flatMap({ Set($0) }) { labelCounts[candidate, default: 0] += 1 }
        return candidates.map { own in own.first { labelCounts[$0] == 1 } ?? own[own.count - 1] }
    }

    /// Returns the ways to write `label` in at most `columns`, best first: its first words, its
    /// start, its initials, and its end, which tells `server-017` from `server-018`. There is at
    /// least one.
    private static func abbreviations(of label: String, within columns: Int) -> [String] {
        guard label.displayWidth > columns else { return [label] }
        let words = label.split { " ,;({[".contains($0) }

        // As many of the first words as fit, then fewer, but not a mere fragment such as `New`.
        let minPhraseLength = 4
        let phrases = words.indices.reversed().map { words[...$0].joined(separator: " ") }
        var found: [String] = phrases.filter {
            $0.displayWidth <= columns && $0.count >= minPhraseLength
        }

        found.append(label.shortened(to: columns))

        let initials = String(words.compactMap(\.first))
        if words.count > 1, initials.displayWidth <= columns { found.append(initials) }

        // A character can take two columns, so search for the longest ending that fits.
        let endings = (0..<columns).reversed().lazy.map { "…" + String(label.suffix($0)) }
        if let ending = endings.first(where: { $0.displayWidth <= columns }) {
            found.append(ending)
        }
        return found
    }
}
