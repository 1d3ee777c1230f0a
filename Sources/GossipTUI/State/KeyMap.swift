/// The key bindings in effect: the defaults of `KeyTable` with the user's configuration applied.
///
/// The user's bindings override the defaults, so a new default key never breaks a configuration
/// file.
struct KeyMap: Hashable {
    static let standard = KeyMap()

    /// Keys that cannot be changed, so that there is always a way out.
    static let fixed: [(key: Key, action: Action)] = [(.control("c"), .quit), (.escape, .close)]

    /// The keys of the main screen, in the order of the help and the footer.
    private(set) var watching = KeyTable.watching
    /// The names of the rows whose keys the user has set.
    private var customizedNames: Set<String> = []
    /// The keys of the partition menu, in the order of its entries. The last one closes it.
    private(set) var partitionMenu = KeyTable.partitionMenu

    /// Returns the action that `key` stands for in `bindings`; nil if there is none.
    static func action(for key: Key, in bindings: [KeyBinding]) -> Action? {
        bindings.first { $0.allKeys.contains(key) }?.action
    }

    /// The label of the keys for `action` on the main screen; empty if there are none.
    func label(for action: Action) -> String { watching.first { $0.action == action }?.label ?? "" }

    /// Binds `keys`, which must not be empty, to the row called `name`. The keys are removed from
    /// rows that the user has not set. Fixed keys are kept.
    mutating func bind(_ name: String, to keys: [Key]) {
        customizedNames.insert(name)
        for index in watching.indices {
            guard let rowName = watching[index].name else { continue }
            if rowName == name {
                replaceKeys(ofRow: index, with: keys)
            } else if !customizedNames.contains(rowName) {
                watching[index].unbind(keys)
            }
        }
    }

    private mutating func replaceKeys(ofRow index: Int, with keys: [Key]) {
        var distinctKeys: [Key] = []
        for key in keys where !distinctKeys.contains(key) { distinctKeys.append(key) }
        watching[index].keys = distinctKeys

        // The fixed keys of the action stay, as its only aliases.
        let action = watching[index].action
        let fixedKeys = Self.fixed.filter { $0.action == action }.map(\.key)
        watching[index].aliases = fixedKeys.filter { !keys.contains($0) }

        // The key that opens the menu closes it too.
        if action == .cluster(.openPartitionMenu) {
            partitionMenu[partitionMenu.count - 1].aliases = keys
        }
    }

    /// A key that is bound to two actions, with their names in table order; nil if there is no
    /// conflict.
    var conflict: (key: Key, names: [String])? {
        var owners: [Key: KeyBinding] = [:]
        for binding in watching {
            for key in binding.allKeys {
                if let owner = owners[key] {
                    return (key, [owner, binding].compactMap(\.name))
                }
                owners[key] = binding
            }
        }
        return nil
    }
}
