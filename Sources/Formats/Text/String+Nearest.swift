import Text

/// Suggestions after a typing error, such as `; did you mean 'minority'?` for `minorty`.
extension String {
    /// Returns a "did you mean" suffix with the most similar of `words`, or `ending` if none is
    /// similar.
    package func didYouMeanSuffix(among words: [String], or ending: String = "") -> String {
        closestMatch(among: words).map { "; did you mean '\($0)'?" } ?? ending
    }

    /// Returns the most similar of `words`, the first in a tie; nil if none is similar.
    ///
    /// A word is similar if few edits turn this text into it: one edit for a word of 2 to 5
    /// letters, two for 6 to 8 letters, and so on. A word of one letter is never similar. A word
    /// that is the same apart from case counts as one edit away.
    package func closestMatch(among words: [String]) -> String? {
        var closest: String?
        var leastDistance = Int.max
        for word in words {
            let distance = word.lowercased() == lowercased() ? 1 : editDistance(to: word)
            let maxDistance: Int = max(1, word.count / 3)
            let isSimilar = distance <= maxDistance && distance < word.count
            if isSimilar && distance < leastDistance {
                closest = word
                leastDistance = distance
            }
        }
        return closest
    }
}
