/// Writes the nodes of a command so that a resolver reads them back as the same nodes.
///
/// Stored commands refer to nodes by *position*, as `n0` does to the first node, so that one text
/// works for all graphs. They use names only where a position would be misread. That happens if a
/// graph has a *misleading name*, which looks like the position of another node.
extension NodeResolver {
    /// Returns `line`, which has positions, with names in their place if any name is misleading. If
    /// the nodes are called `n1`, `n2` …, then `kill n0`, for the first node, becomes `kill n1`.
    func unambiguous(_ line: String) -> String {
        guard hasMisleadingName else { return line }

        // A word between spaces and node separators: `cut`, `n0-n4` and `n7` in `cut n0-n4|n7`.
        return line.replacing(#/[^\s|>,]+/#) { match in
            let word = match.output
            return Self.isPositionOrRange(word) ? replacingPositions(in: word) : String(word)
        }
    }

    /// Returns `n3` or `n0-n4` with names in place of the positions. The names are percent-encoded
    /// as in a URL, so that each stays one word: `New%20York`.
    private func replacingPositions(in word: Substring) -> String {
        let indices = word.split(separator: "-").compactMap(Self.position)
        // A position beyond the last node has no name, and stays as it is.
        let endNames = indices.map { names.indices.contains($0) ? names[$0] : "n\($0)" }

        // If the ends are called `n3` and `n2`, the range `n3-n2` looks descending, and release
        // 0.7.0 would refuse it. That release accepts `%6E3-%6E2`, in which `%6E` is `n`.
        let apparentIndices = endNames.compactMap { Self.position($0[...]) }
        let looksDescending = apparentIndices.count == 2 && apparentIndices[0] > apparentIndices[1]

        // A *literal* has its first character encoded too, so it can only be read as a name. A
        // reserved name needs that as well: one that is also a keyword, such as `all`, or a group.
        let encodedNames = endNames.map { name in
            looksDescending || isReserved(name)
                ? name.percentEncodedAsLiteral : name.percentEncoded()
        }
        return encodedNames.joined(separator: "-")
    }
}
