/// Suggestions after a typing error, such as `; did you mean 'minority'?` for `minorty`.
extension String {
    /// Returns a "did you mean" suffix with the most similar of `words`, or `ending` if none is
    /// similar.
    package func didYouMeanSuffix(among words: [String], or ending: String = "") -> String {
        closestMatch(among: words).map { "; did you mean '\($0)'?" } ?? ending
    }

    /// Returns the most similar of `words`, or the first of several; nil if none is similar.
    ///
    /// A word is similar if at most a third of its letters are wrong. One wrong letter is always
    /// allowed, unless it is the only letter. A difference only in case counts as one wrong letter.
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

    /// Returns the number of edits that change this text into `other`: adding, removing or
    /// replacing a character, or swapping two neighbours (optimal string alignment). O(n m).
    ///
    /// For a text more than twice as long as `other`, the result is only an upper bound.
    func editDistance(to other: String) -> Int {
        let source = Array(self)
        let target = Array(other)

        // Such a difference in length is too large for any suggestion.
        guard abs(source.count - target.count) <= target.count else {
            return max(source.count, target.count)
        }

        // `rows[i][j]` is the distance from the first `i` characters of the source to the first `j`
        // of the target.
        var rows = [Array(0...target.count)]
        for (i, character) in source.enumerated() {
            var row = [i + 1]
            for (j, wanted) in target.enumerated() {
                let byAdding = row[j] + 1
                let byRemoving = rows[i][j + 1] + 1
                let byReplacing = rows[i][j] + (character == wanted ? 0 : 1)
                var least = Swift.min(byAdding, byRemoving, byReplacing)

                let isSwap = i > 0 && j > 0 && character == target[j - 1] && source[i - 1] == wanted
                if isSwap { least = min(least, rows[i - 1][j - 1] + 1) }
                row.append(least)
            }
            rows.append(row)
        }
        return rows[source.count][target.count]
    }
}
