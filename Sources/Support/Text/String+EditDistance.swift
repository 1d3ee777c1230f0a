extension String {
    /// Returns the number of edits that change this text into `other`: adding, removing or
    /// replacing a character, or swapping two neighbours (optimal string alignment). O(n m).
    ///
    /// For a text more than twice as long as `other`, the result is only an upper bound: the
    /// length of the text.
    package func editDistance(to other: String) -> Int {
        let source = Array(self)
        let target = Array(other)

        // A text more than twice as long as `other` is too different for a suggestion.
        if source.count > 2 * target.count { return source.count }

        // `rows[i][j]` is the distance from the first `i` characters of the source to the first `j`
        // of the target. Each step computes `rows[i + 1][j + 1]`, and appends it to `row`.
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
