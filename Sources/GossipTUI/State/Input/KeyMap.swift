/// The key bindings in effect: the defaults of `KeyTable` with the user's configuration applied.
///
/// Each binding of the main screen is a *row* with a name, such as `pause`. If the user gives a row
/// a key that another row has by default, the other row loses that key. So a default key that a
/// later release adds cannot conflict with an existing configuration file.
struct KeyMap: Hashable {
    static let standard = KeyMap()

    /// Keys that cannot be changed, so that there is always a way out.
    static let fixed: [(key: Key, action: Action)] = [(.control("c"), .quit), (.escape, .close)]

    /// The rows of the main screen, in the order of the help and the footer.
    private(set) var mainScreen = KeyTable.mainScreen
    /// The names of the rows whose keys the user has set.
    private var customizedNames: Set<String> = []
    /// The keys of the partition menu, in the order of its entries. The last one closes it.
    private(set) var partitionMenu = KeyTable.partitionMenu

    /// Returns the action that `key` stands for in `bindings`; nil if there is none.
    static func action(for key: Key, in bindings: [KeyBinding]) -> Action? {
        bindings.first { $0.allKeys.contains(key) }?.action
    }

    /// The label of the keys for `action` on the main screen; empty if there are none.
    func label(for action: Action) -> String {
        mainScreen.first { $0.action == action }?.label ?? ""
    }

    /// Gives `keys`, which must not be empty, to the row called `name`. Other rows lose these keys,
    /// unless the user has set them too; `conflict` then reports the clash.
    mutating func bind(_ name: String, to keys: [Key]) {
        customizedNames.insert(name)
        for index in mainScreen.indices {
            guard let rowName = mainScreen[index].name else { continue }
            if rowName == name {
                replaceKeys(ofRow: index, with: keys)
            } else if !customizedNames.contains(rowName) {
                mainScreen[index].unbind(keys)
            }
        }
    }

    private mutating func replaceKeys(ofRow index: Int, with keys: [Key]) {
        var distinctKeys: [Key] = []
        for key in keys where !distinctKeys.contains(key) { distinctKeys.append(key) }
        mainScreen[index].keys = distinctKeys

        // The default aliases go, but the action keeps its fixed keys as aliases: Ctrl-C still
        // quits.
        let action = mainScreen[index].action
        let fixedKeys = Self.fixed.filter { $0.action == action }.map(\.key)
        mainScreen[index].aliases = fixedKeys.filter { !keys.contains($0) }

        // The key that opens the partition menu closes it too.
        if action == .cluster(.openPartitionMenu) {
            let closingRow = partitionMenu.count - 1
            partitionMenu[closingRow].aliases = keys
        }
    }

    /// A key that is bound to two actions, with their names in table order; nil if there is no
    /// conflict.
    var conflict: (key: Key, names: [String])? {
        var owners: [Key: KeyBinding] = [:]
        for binding in mainScreen {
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
