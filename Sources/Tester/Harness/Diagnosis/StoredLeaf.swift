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
    ///     older value           old                   new                   dropped
    ///                           {"a":[2,3]}           {"a":[2]}             3, an element
    ///                           {"a":1,"b":2}         {"a":1}               2, with its key
    ///                           {"a":1,"b":0,"c":0}   {"a":5,"b":0,"c":0}   nothing: an update
    ///     {"a":5,"b":0,"c":0}   {"a":1,"b":0,"c":0}   {"a":5,"b":0,"c":0}   1: the 5 is back
    ///     {"a":5,"b":0}         {"a":1,"b":0}         {"a":5,"b":0}         nothing: too small
    ///
    /// The last two rows differ because a return to an older value is reported only if `old` has at
    /// least three leaves.
    static func dropped(
        from old: [StoredLeaf], in new: Set<StoredLeaf>, restoring restored: Set<StoredLeaf>
    ) -> [StoredLeaf] {
        let newPaths = Set(new.map(\.path))
        let reportsRestoredValues = old.count >= 3
        return old.filter { leaf in
            if new.contains(leaf) { return false }

            // Only the value of a key can be updated. An element of a list is there or gone.
            if leaf.isElement { return true }

            let isKeyGone = !newPaths.contains(leaf.path)
            if isKeyGone { return true }

            // The key has another value now. That is an update, unless an older value is back.
            return reportsRestoredValues && restored.contains { $0.path == leaf.path }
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
        // A pair such as `["a",3]` in a list. Its key must be a scalar, which has the depth 0.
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
