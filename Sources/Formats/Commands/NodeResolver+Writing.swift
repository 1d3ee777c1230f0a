/// Writes the nodes of a command so that a resolver reads them back as the same nodes.
///
/// Stored commands refer to nodes by *position*, as `n0` does to the first node, so that one text
/// works for all graphs. They use names instead if the graph has a *misleading name*, which looks
/// like the position of another node.
///
/// A name is percent-encoded as in a URL, so that it stays one word: `New%20York`. As a *literal*,
/// it has its first character encoded too, so that it can only be read as a name: `%61ll` is the
/// node called `all`, and not the keyword.
extension NodeResolver {
    /// Returns `line`, which has positions, with names in their place if any name is misleading. If
    /// the nodes are called `n1`, `n2` …, then `kill n0`, for the first node, becomes `kill n1`.
    func unambiguous(_ line: String) -> String {
        guard hasMisleadingName else { return line }

        // Words end at spaces, `|`, `>` and commas: `cut`, `n0-n4` and `n7` in `cut n0-n4|n7`.
        return line.replacing(#/[^\s|>,]+/#) { match in
            let word = match.output
            return Self.isPositionOrRange(word) ? replacingPositions(in: word) : String(word)
        }
    }

    /// Returns a position (`n3`) or a range (`n0-n4`) with encoded names in place of the positions.
    private func replacingPositions(in word: Substring) -> String {
        let indices = word.split(separator: "-").compactMap(Self.position)
        // A position beyond the last node has no name, and stays as it is.
        let endNames = indices.map { names.indices.contains($0) ? names[$0] : "n\($0)" }

        // The line should stay readable for release 0.7.0. That release refuses the range between
        // nodes called `n3` and `n2` as descending, but accepts it as literals: `%6E3-%6E2`.
        let looksDescending = Self.looksLikeDescendingRange(endNames)

        let encodedNames = endNames.map { name in
            // A name is reserved if it is also a keyword, such as `all`, or a group of nodes.
            let needsLiteral = looksDescending || isReserved(name)
            return needsLiteral ? name.percentEncodedAsLiteral : name.percentEncoded()
        }
        return encodedNames.joined(separator: "-")
    }

    /// Returns true if both names look like positions, and the first is higher: `["n3", "n2"]`.
    private static func looksLikeDescendingRange(_ endNames: [String]) -> Bool {
        let apparentIndices = endNames.compactMap { position($0[...]) }
        return apparentIndices.count == 2 && apparentIndices[0] > apparentIndices[1]
    }
}
