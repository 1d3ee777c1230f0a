/// A mapping from the `Style` of a cell, which says what the cell means, to its `Appearance` on the
/// terminal. The user chooses the theme; views know only styles.
package enum Theme: String, CaseIterable, Hashable, Sendable {
    /// Colours on the terminal's own background.
    case terminal
    /// The terminal's colours without dim text.
    case highContrast = "high-contrast"
    /// Blue-green, yellow and purple in place of green and red.
    case colorBlind = "colour-blind"
    /// Attributes only.
    case monochrome
}

/// In the theme `terminal`, the colours have these main meanings:
///
///     cyan       the value that the dashboard follows, and the bars of charts
///     turquoise  messages under load
///     yellow     delayed, paused or suspect
///     red        broken or missing
///     green      complete or passed
///     magenta    repair by anti-entropy
///
/// Views repeat the meaning of a colour in a character, a position or an attribute, so that they
/// also work in `monochrome`. Black, white and bright colours are avoided for text on the
/// terminal's own background, because that background may have just such a colour.
extension Theme {
    package func appearance(of style: Style) -> Appearance {
        if self != .monochrome, let background = Self.background(of: style) {
            return Appearance(background: background)
        }
        return switch self {
        case .terminal: Self.terminalAppearance(of: style)
        case .highContrast: Self.highContrastAppearance(of: style)
        case .colorBlind: Self.colorBlindAppearance(of: style)
        case .monochrome: Appearance(nil, Self.monochromeAttributes(of: style))
        }
    }

    /// Returns the background of a node on the map or of a batch; nil for the other styles.
    private static func background(of style: Style) -> ArrivalColor? {
        switch style {
        case .batch: .batch
        default: Style.heard.firstIndex(of: style).map { ArrivalColor.all[$0] }
        }
    }

    /// Returns the appearance in `highContrast`: nothing is dim, and colours are bold.
    private static func highContrastAppearance(of style: Style) -> Appearance {
        switch style {
        case .frame, .faint, .link, .redundant, .tile: return Appearance(nil)
        case .crashed: return Appearance(.red, [.bold, .underline])
        // These styles have no colour to make bold.
        case .plain, .label, .title, .metric, .key, .useful, .selected, .comparison:
            return terminalAppearance(of: style)
        default:
            let usual = terminalAppearance(of: style)
            return Appearance(usual.color, usual.attributes.union(.bold))
        }
    }

    /// Returns the appearance in `colorBlind`, which has no red or green. Magenta replaces red, so
    /// anti-entropy, which is magenta otherwise, becomes yellow.
    private static func colorBlindAppearance(of style: Style) -> Appearance {
        switch style {
        case .holder: Appearance(.cyan, .reverse)
        case .outdated: Appearance(.magenta, .reverse)
        case .informed, .pass, .best: Appearance(.cyan, .bold)
        case .missing: Appearance(.magenta)
        case .cut, .fail, .crashed: Appearance(.magenta, .bold)
        case .repair: Appearance(.yellow, .underline)
        case .crossing: Appearance(.yellow, .bold)
        case .crossingEnd: Appearance(.yellow, [.reverse, .underline])
        default: terminalAppearance(of: style)
        }
    }

    /// Returns the appearance in `terminal`, from which the other coloured themes are derived.
    private static func terminalAppearance(of style: Style) -> Appearance {
        switch style {
        case .plain, .label, .comparison: Appearance(nil)
        case .title, .metric, .key: Appearance(nil, .bold)
        case .frame, .faint, .link, .redundant, .tile: Appearance(nil, .dim)
        case .holder: Appearance(.green, .reverse)
        case .outdated: Appearance(.red, .reverse)
        case .suspect: Appearance(.yellow, .reverse)
        case .informed, .pass: Appearance(.green)
        case .lagging: Appearance(.yellow)
        case .missing: Appearance(.red)
        case .cut, .fail, .crashed: Appearance(.red, .bold)
        case .paused: Appearance(.yellow, [.bold, .underline])
        // Bold text in the terminal's own colour stands out on both dark and light backgrounds.
        case .useful, .addedLink: Appearance(nil, .bold)
        case .focus, .tree: Appearance(.cyan, .bold)
        case .message: Appearance(.turquoise, .bold)
        case .best: Appearance(.green, .bold)
        case .repair: Appearance(.magenta)
        case .crossing: Appearance(.magenta, .bold)
        case .crossingEnd: Appearance(.magenta, .reverse)
        case .bar: Appearance(.cyan)
        case .warning: Appearance(.yellow, .underline)
        case .notice: Appearance(nil, .underline)
        case .selected: Appearance(nil, .reverse)
        // `batch` and the `heard` styles have only a background.
        default: Appearance(nil)
        }
    }

    private static func monochromeAttributes(of style: Style) -> Appearance.Attributes {
        switch style {
        case .plain, .label, .lagging, .bar, .pass, .comparison: []
        case .title, .metric, .key, .informed, .cut, .useful, .tree, .addedLink: .bold
        case .focus, .best, .crossing, .message: .bold
        case .frame, .faint, .missing, .link, .redundant, .tile: .dim
        case .repair, .warning, .notice, .paused, .batch: .underline
        case .fail, .crashed: [.bold, .underline]
        case .selected: [.reverse, .bold, .underline]
        case .holder: .reverse
        case .outdated, .crossingEnd: [.reverse, .underline]
        // `suspect` and the `heard` styles.
        default: .reverse
        }
    }
}

package struct Appearance: Hashable {
    /// The foreground; nil is the terminal's own.
    package let color: Color?
    package let attributes: Attributes
    /// The background; nil for the terminal's default. A background brings its own colour of text,
    /// so an appearance that has one has no `color` and no `attributes`.
    package private(set) var background: ArrivalColor?

    package init(_ color: Color?, _ attributes: Attributes = []) {
        self.color = color
        self.attributes = attributes
    }

    init(background: ArrivalColor) {
        self.init(nil)
        self.background = background
    }

    /// The colours of text. The raw values are ANSI numbers, of which `turquoise` takes blue's.
    package enum Color: Int16, CaseIterable, Hashable {
        case red = 1
        case green = 2
        case yellow = 3
        case turquoise = 4
        case magenta = 5
        case cyan = 6

        /// The number to use on a terminal with eight colours, whose blue is too dark on black.
        package var basicNumber: Int16 { self == .turquoise ? Self.cyan.rawValue : rawValue }

        /// The number to use on a terminal with 256 colours. The basic yellow, green and cyan are
        /// often too light on a white background, so darker shades replace them.
        package var extendedNumber: Int16 {
            switch self {
            case .yellow: 136
            case .green: 34
            case .cyan: 31
            case .turquoise: 37
            case .red, .magenta: rawValue
            }
        }
    }

    package struct Attributes: OptionSet, Hashable {
        package let rawValue: UInt8

        package init(rawValue: UInt8) { self.rawValue = rawValue }

        package static let bold = Attributes(rawValue: 1)
        package static let dim = Attributes(rawValue: 2)
        package static let underline = Attributes(rawValue: 4)
        package static let reverse = Attributes(rawValue: 8)
    }
}
