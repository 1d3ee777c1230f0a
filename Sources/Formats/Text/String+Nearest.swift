extension String {
    /// Returns a "did you mean" suffix with the most similar of `words`, or `ending` if none is
    /// similar.
    package func didYouMeanSuffix(among words: [String], or ending: String = "") -> String {
        closestMatch(among: words).map { "; did you mean '\($0)'?" } ?? ending
    }

    /// Returns the most similar of `words`, for a suggestion after a typing error; nil if more than
    /// a third of its letters are wrong.
    package func closestMatch(among words: [String]) -> String? {
        let near = words.compactMap { word -> (word: String, distance: Int)? in
            let distance = word.lowercased() == lowercased() ? 1 : editDistance(to: word)
            let most: Int = max(1, word.count / 3)
            return distance <= most && distance < word.count ? (word, distance) : nil
        }
        return near.min { $0.distance < $1.distance }?.word
    }

    /// Returns the number of edits that change this text into `other`: adding, removing or
    /// replacing a character, or swapping two neighbours (optimal string alignment). O(n m).
    func editDistance(to other: String) -> Int {
        let (source, target) = (Array(self), Array(other))
        // Such a difference in length is too large for any suggestion.
        guard abs(source.count - target.count) <= target.count else {
            return max(source.count, target.count)
        }
        var rows = [Array(0...target.count)]
        for (i, character) in source.enumerated() {
            var row = [i + 1]
            for (j, wanted) in target.enumerated() {
                var least = min(row[j], rows[i][j + 1]) + 1
                least = min(least, rows[i][j] + (character == wanted ? 0 : 1))
                if i > 0 && j > 0 && character == target[j - 1] && source[i - 1] == wanted {
                    least = min(least, rows[i - 1][j - 1] + 1)
                }
                row.append(least)
            }
            rows.append(row)
        }
        return rows[source.count][target.count]
    }
}
