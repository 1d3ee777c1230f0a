import Checkers
import Engine
import Maelstrom

/// A number, a string or another scalar inside a list or an object that nodes keep in a key-value
/// service. For example, `{"7":[3,4]}` has the leaves 3 and 4, both with the path `/7`.
///
/// Comparing the leaves of two values shows what a write has lost, whatever the values' layout.
struct StoredLeaf: Hashable {
    /// The keys that lead to the leaf, each after a slash.
    let path: String
    let value: JSONValue
    /// True if the leaf is in a list, in which other leaves may have the same path.
    let isElement: Bool

    /// The leaf in words, such as `3 under 7`.
    var text: String { value.abridged + (path.isEmpty ? "" : " under \(path.dropFirst())") }

    /// Returns the `old` leaves that a `new` value lacks, except those that it has updated.
    /// `restored` are the new leaves that an even older value had.
    ///
    /// From `{"a":1,"b":[2,3]}` to `{"a":5,"b":[2]}`, the 3 is dropped, whereas the 1 is updated.
    /// The 1 is dropped too if `a` was 5 before it was 1, because the write has undone an update.
    static func dropped(
        from old: [StoredLeaf], in new: Set<StoredLeaf>, restoring restored: Set<StoredLeaf>
    ) -> [StoredLeaf] {
        let newPaths = Set(new.map(\.path))
        return old.filter { leaf in
            if new.contains(leaf) { return false }

            // Only the value of a key can be updated. An element of a list is there or gone.
            if leaf.isElement { return true }

            let isKeyGone = !newPaths.contains(leaf.path)
            if isKeyGone { return true }

            // The key has another value now. If `old` has only one or two leaves, that always
            // counts as an update. Otherwise it is an update unless an older value of the key is
            // back.
            if old.count <= 2 { return false }
            return restored.contains { $0.path == leaf.path }
        }
    }
}

extension JSONValue {
    var leafSet: Set<StoredLeaf> { Set(leaves()) }

    /// Returns the leaves in order. A pair in a list counts as a key with its value, so
    /// `[["a",3]]` has the same leaf as `{"a":3}`.
    ///
    /// `path` leads to this value, and `isElement` tells whether the value is in a list.
    func leaves(at path: String = "", isElement: Bool = false) -> [StoredLeaf] {
        switch self {
        // The first half of a pair must be a scalar, which has the depth 0.
        case .array(let pair) where isElement && pair.count == 2 && pair[0].depth == 0:
            pair[1].leaves(at: "\(path)/\(pair[0].plainText)", isElement: false)
        case .array(let elements): elements.flatMap { $0.leaves(at: path, isElement: true) }
        case .object(let object):
            object.members.flatMap {
                $0.value.leaves(at: "\(path)/\($0.key)", isElement: isElement)
            }
        default: [StoredLeaf(path: path, value: self, isElement: isElement)]
        }
    }
}
