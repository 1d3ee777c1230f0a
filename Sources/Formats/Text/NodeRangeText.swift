import ArgumentParser
import Engine

/// A node or a range of nodes as users write them: `n3` or `n0-n8`.
struct NodeRangeText {
    /// The number of the last node in a cluster of the maximum size.
    static let maxNodeIndex = 999_999

    /// The numbers of the nodes, counted from 0.
    let nodeIndices: ClosedRange<Int>

    /// Creates a range from a word such as `n3` or `n0-n8`. Throws a `ValidationError`.
    init(_ word: Substring) throws {
        let ends = word.split(separator: "-", omittingEmptySubsequences: false)
        guard ends.count <= 2, let first = ends.first.flatMap(NodeID.init(name:)),
            let last = ends.last.flatMap(NodeID.init(name:))
        else {
            throw ValidationError(
                "'\(word)' must be a node or a range of them, such as n3 or n0-n8, "
                    + "up to n\(Self.maxNodeIndex)")
        }
        guard first <= last else {
            throw ValidationError("'\(word)' is backwards: write '\(last)-\(first)'")
        }
        nodeIndices = first.index...last.index
    }

    /// Returns true if `word` begins with `n` and a digit.
    static func looksLikeNodes(_ word: Substring) -> Bool {
        guard word.first == "n", let second = word.dropFirst().first else { return false }
        return second.isWholeNumber
    }
}

extension NodeID {
    /// Creates the node called `name`, such as `n3`; nil if that is not exactly the name of a node,
    /// as with `n03`.
    fileprivate init?(name: Substring) {
        guard name.first == "n", let number = Int(digits: name.dropFirst()) else { return nil }

        let hasUsualSpelling = name == "n\(number)"
        guard hasUsualSpelling, number <= NodeRangeText.maxNodeIndex else { return nil }
        self.init(number)
    }
}
