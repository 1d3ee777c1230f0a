/// The keys for an action, and its description: a row of `KeyTable`.
struct KeyBinding: Hashable {
    /// The section of the help.
    enum Group: String, CaseIterable, Hashable {
        case essential = "Start here"
        case time = "Time"
        case views = "Views"
        case partition = "Partitions"
        case cluster = "Cluster"
        case topology = "Editing"
        case screen = "Screen"
    }

    /// The name in a configuration file; nil if the keys cannot be rebound.
    let name: String?
    var keys: [Key]
    /// Alternative keys, which the help does not show.
    var aliases: [Key]
    /// The description in the help.
    let summary: String
    /// The word in the footer; nil to leave the keys out there.
    var footerWord: String?
    let group: Group
    let action: Action

    init(
        _ name: String?, _ keys: [Key], and aliases: [Key] = [], _ summary: String,
        footer: String? = nil, section group: Group, _ action: Action
    ) {
        self.name = name
        self.keys = keys
        self.aliases = aliases
        self.summary = summary
        self.footerWord = footer
        self.group = group
        self.action = action
    }

    var allKeys: [Key] { keys + aliases }

    /// The keys as shown on the screen: `space`, `↑ k`.
    var label: String { keys.map(\.label).joined(separator: " ") }

    /// Removes the keys that another binding has `taken`. If only aliases are left, they become the
    /// keys that the help shows.
    mutating func unbind(_ taken: [Key]) {
        keys.removeAll(where: taken.contains)
        aliases.removeAll(where: taken.contains)
        if keys.isEmpty {
            keys = aliases
            aliases = []
        }
    }
}
