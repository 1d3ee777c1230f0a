/// A key press, a mouse event or a pasted text.
///
/// A character literal is a key, as in `key == "q"`.
enum Key: Hashable {
    case character(Character)
    case up
    case down
    case left
    case right
    case escape
    case enter
    case backspace
    /// Shift-Tab. Tab itself is `control("i")`.
    case backTab
    case pageUp
    case pageDown
    case delete
    case mouse(Mouse)
    case paste(String)
    /// Control and a lower-case letter.
    case control(Character)
    /// Alt, or Option, and a character.
    case alt(Character)
}

extension Key: ExpressibleByExtendedGraphemeClusterLiteral {
    init(extendedGraphemeClusterLiteral character: Character) { self = .character(character) }
}

extension Key {
    /// The keys that have a word for a name. The `name` is for configuration files, and the `label`
    /// for the screen.
    static let named: [(name: String, key: Key, label: String)] = [
        (name: "Space", key: " ", label: "space"),
        (name: "Tab", key: .control("i"), label: "Tab"),
        (name: "Enter", key: .enter, label: "Enter"),
        (name: "Esc", key: .escape, label: "Esc"),
        (name: "Backspace", key: .backspace, label: "Backspace"),
        (name: "Up", key: .up, label: "↑"),
        (name: "Down", key: .down, label: "↓"),
        (name: "Left", key: .left, label: "←"),
        (name: "Right", key: .right, label: "→"),
        (name: "PageUp", key: .pageUp, label: "PgUp"),
        (name: "PageDown", key: .pageDown, label: "PgDn"),
        (name: "Shift-Tab", key: .backTab, label: "S-Tab"),
        (name: "Delete", key: .delete, label: "Delete"),
    ]

    /// Creates the key with this name: a word of `named` in upper or lower case, `Ctrl-` and a
    /// letter, or a single character. Nil for any other name.
    init?(name: String) {
        let lowercase = name.lowercased()
        if let named = Self.named.first(where: { $0.name.lowercased() == lowercase }) {
            self = named.key
            return
        }

        let scalars = name.unicodeScalars
        let isControlName = lowercase.hasPrefix("ctrl-") && scalars.count == "ctrl-x".count
        if isControlName, let letter = lowercase.last, ("a"..."z").contains(letter) {
            self = Self.control(with: letter)
            return
        }

        guard scalars.count == 1, let scalar = scalars.first, scalar.isPrintable else { return nil }
        self = .character(Character(scalar))
    }

    /// Returns the key for Control and a letter. The byte of Ctrl-H is read as Backspace, and those
    /// of Ctrl-J and Ctrl-M as Enter, so those are the same keys.
    private static func control(with letter: Character) -> Key {
        switch letter {
        case "h": .backspace
        case "j", "m": .enter
        default: .control(letter)
        }
    }

    /// The name of the key in a configuration file: `P`, `Space`, `Ctrl-P`.
    var name: String { Self.named.first { $0.key == self }?.name ?? plainName }

    /// The name of the key on the screen, such as `space`, `↑`, `Ctrl-P`.
    var label: String { Self.named.first { $0.key == self }?.label ?? plainName }

    /// The name of a key that is not in `named`; empty for a mouse event or a paste.
    private var plainName: String {
        switch self {
        case .character(let character): String(character)
        case .control(let letter): "Ctrl-\(letter.uppercased())"
        case .alt(let character): "Alt-\(character)"
        default: ""
        }
    }
}

extension Unicode.Scalar {
    /// True for the blank, and for a visible character that stands alone, unlike an accent.
    fileprivate var isPrintable: Bool {
        let unprintable: [Unicode.GeneralCategory] = [
            .modifierLetter, .nonspacingMark, .spacingMark, .enclosingMark, .spaceSeparator,
            .lineSeparator, .paragraphSeparator, .control, .format, .surrogate, .privateUse,
            .unassigned,
        ]
        return self == " " || !unprintable.contains(properties.generalCategory)
    }
}
