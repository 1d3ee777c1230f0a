import Drawing
import Engine

/// The symbols of the cluster's picture with their meanings.
struct ClusterLegend {
    /// A symbol, or several with one meaning.
    enum Sign: CaseIterable {
        case heard
        case lacking
        case presumed
        case mistake
        case hop
        /// Those of large clusters, whose messages are not drawn.
        case origin
        case unheard
        case outage
        case useful
        case batch
        case redundant
        case repair
        case cut
        /// The same in clusters without links.
        case apart
        /// The same in large clusters.
        case wall
        case impairment
        case duplicate
        case lost
    }

    let glyphs: GlyphSet

    /// Returns the lines for `signs`, at most `rows`, and only whole entries.
    func lines(for signs: [Sign], width: Int, rows: Int) -> [StyledText] {
        let wholes = signs.indices.reversed().lazy.map { last in
            HelpOverlay.lines(of: signs[...last].map(entry), width: width)
        }
        return wholes.first { $0.count <= rows } ?? []
    }

    /// Returns the symbol and its meaning.
    func entry(for sign: Sign) -> HelpOverlay.Entry {
        let signs = ClusterGlyphs(glyphs)
        let (label, summary): (StyledText, String) =
            switch sign {
            case .heard:
                (
                    StyledText(" n1 ", .heard0) + StyledText(" n2 ", .heard8),
                    "nodes that heard the value below the picture early, and late"
                )
            case .lacking:
                (
                    StyledText(glyphs == .braille ? " n1₂" : " n12", .heard3),
                    "the small number: other values that the node lacks"
                )
            case .presumed:
                (
                    StyledText("░n1░", .informed),
                    "a node that got the value, but has not shown it yet"
                )
            case .mistake: (one(signs.mistake, .fail), "a node that made a mistake")
            case .hop:
                (
                    ["⁰", "¹", "²"].map { one($0, .informed) }.reduce(.empty, +),
                    "hop of the followed value"
                )
            case .origin: (one(signs.fullNode, .plain), "the node that heard the value first")
            case .unheard: (one("·", .frame), "a node that has not heard it")
            case .outage:
                (
                    one(signs.down, .crashed) + .label(" ") + one(signs.paused, .paused),
                    "a node that is down, or paused"
                )
            case .useful: (one(signs.useful, .useful), "a message with a new value")
            case .batch:
                (
                    one("3", .useful) + .label(" ") + one(signs.batch, .useful),
                    "so many new values in one message, or waiting at a node"
                )
            case .redundant: (one(signs.redundant, .redundant), "a message with nothing new")
            case .repair:
                (one(signs.repair, .repair), "told by random gossip, or such a message")
            case .cut:
                (one(signs.cut, .cut) + one(signs.cut, .faint), "a link that is cut, or was cut")
            case .apart: (one(signs.cut, .cut), "a node that is cut off from most others")
            case .wall:
                (one("┃", .cut) + one("┊", .label), "a cut, or the place of a former one")
            case .impairment:
                (
                    [signs.loss, signs.duplication, signs.clog].map { one($0, .warning) }
                        .reduce(.empty, +), "a link that loses, doubles or delays"
                )
            case .duplicate: (one(signs.duplication, .useful), "a duplicated message")
            case .lost: (one(signs.lost, .warning), "a lost message")
            }
        return HelpOverlay.Entry(label: label, summary: summary)
    }

    private func one(_ glyph: Unicode.Scalar, _ style: Style) -> StyledText {
        StyledText(String(glyph), style)
    }
}

extension DashboardState {
    /// The symbols that the picture has, or has had in this run, so that the legend stays as it is.
    ///
    /// The scale below the picture explains the colours.
    var signs: [ClusterLegend.Sign] {
        let layout = clusterLayout
        let isTerritory = layout.isTerritory
        let hidesLinks = isTerritory && !layout.isGrouped
        let hasLinks = layout.isGrouped || !snapshot.ignoresLinks
        let traffic = snapshot.figures.traffic
        let spreading = snapshot.scenario.broadcastProtocol
        let repairs = spreading.repairsLosses && realNodes == nil
        let isTree = snapshot.shape.isTree
        let past = timeLine.marks.filter { $0.instant <= snapshot.now }.map(\.event)
        return ClusterLegend.Sign.allCases.filter { sign in
            switch sign {
            case .heard: false
            case .lacking:
                !isTerritory
                    && (!snapshot.outdatedNodes.isEmpty || traffic.cutCount + traffic.lostCount > 0)
            case .presumed: realNodes != nil
            case .mistake: realNodes?.mistaken.isEmpty == false
            case .hop: selectedValue != nil && glyphs == .braille && !isTerritory
            case .origin, .unheard: isTerritory
            case .outage: past.contains { if case .nodes = $0 { true } else { false } }
            case .useful: !hidesLinks
            case .batch: !hidesLinks && (repairs || spreading.batching != .eager)
            case .redundant: !hidesLinks && (repairs || !isTree)
            case .repair: repairs
            case .cut, .apart, .wall:
                past.contains {
                    guard case .cut(let links) = $0, !links.isEmpty else { return false }
                    let divides = links.sides(nodeCount: snapshot.neighbors.count)
                        .contains { $0 > 0 }
                    return sign
                        == (divides && !layout.isGrouped ? .wall : hasLinks ? .cut : .apart)
                }
            case .impairment, .duplicate:
                !hidesLinks && past.contains { if case .impaired = $0 { true } else { false } }
            case .lost: !hidesLinks && traffic.lostCount > 0
            }
        }
    }
}
