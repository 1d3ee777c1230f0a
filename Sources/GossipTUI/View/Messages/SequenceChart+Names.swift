import Charts
import Drawing
import Engine
import Text

/// The names above the lifelines. Where lifelines are close together, the names alternate between
/// two rows, and long names are abbreviated:
///
/// ```
///     n11   n13
///  n10   n12   n14
///   │  │  │  │  │
/// ```
extension SequenceChart {
    /// Returns unambiguous abbreviations of the names that are wider than `columns`: their
    /// initials, their start or their end. A name without such an abbreviation has no entry.
    static func abbreviations(of names: [String], to columns: Int) -> [String: String] {
        let candidatesOfNames = names.map { shortForms(of: $0, within: columns) }

        var nameCounts: [String: Int] = [:]
        for candidates in candidatesOfNames {
            for candidate in Set(candidates) { nameCounts[candidate, default: 0] += 1 }
        }

        var abbreviations: [String: String] = [:]
        for (name, candidates) in zip(names, candidatesOfNames) where name.displayWidth > columns {
            abbreviations[name] = candidates.first { nameCounts[$0] == 1 }
        }
        return abbreviations
    }

    /// Returns the forms of `name` that fit, best first; only the name itself if it fits. In five
    /// columns, `New York` has `NY`, `New`, `New Y`, `ork` and ` York`.
    private static func shortForms(of name: String, within columns: Int) -> [String] {
        guard name.displayWidth > columns else { return [name] }
        let words = name.split(separator: " ")
        let initials = words.count > 1 ? [String(words.compactMap(\.first))] : []
        let parts = [name.prefix(3), name.prefix(columns), name.suffix(3), name.suffix(columns)]
        return (initials + parts.map { String($0) }).filter { $0.displayWidth <= columns }
    }

    func shortName(of participant: SequenceDiagram.Participant) -> String {
        let name = diagram.name(of: participant)
        return abbreviations[name] ?? name
    }

    /// Writes the names in the first `rows` rows. A name that has no room is left out, so the
    /// sender and the receiver of the `selected` message are placed first.
    func drawNames(on canvas: inout Canvas, rows: Int, selected: MessageRecord?) {
        guard rows > 0 else { return }
        let participants = diagram.participants
        let names = participants.map(shortName)
        // A name as wide as the `spacing` touches the next.
        let wouldTouch = zip(participants, names).contains { participant, name in
            participant != .clients && name.displayWidth >= spacing
        }
        let isStaggered = rows > 1 && wouldTouch
        let isSelected = participants.map { $0 == selected?.sender || $0 == selected?.receiver }
        let selectedFirst =
            names.indices.filter { isSelected[$0] } + names.indices.filter { !isSelected[$0] }

        let upperRow = 0
        let lowerRow = rows - 1
        // Entry i has the columns of the names in row i, each with the space after it.
        var taken = [[Range<Int>]](repeating: [], count: rows)
        for index in selectedFirst {
            let width = names[index].displayWidth
            let start = startColumn(ofNameAt: index, width: width)
            let cells = start..<start + width + 1

            let prefersUpperRow = isStaggered && index % 2 == 1
            let choices = prefersUpperRow ? [upperRow, lowerRow] : [lowerRow, upperRow]
            guard let row = choices.first(where: { !taken[$0].contains(where: cells.overlaps) })
            else { continue }

            taken[row].append(cells)
            canvas.write(
                names[index], column: start, row: row,
                style: isSelected[index] ? .selected : style(of: participants[index]))
        }
    }

    /// Returns the first column of a name, which is usually centred above its lifeline.
    private func startColumn(ofNameAt index: Int, width: Int) -> Int {
        let lifeline = column(ofLifeline: index)
        var start = lifeline - (width - 1) / 2

        // A long first name moves left, into the empty room above the times, to leave a blank
        // before the second lifeline.
        if index == 0 {
            let blankColumn = column(ofLifeline: 1) - 1
            start = min(start, blankColumn - width)
        }

        // The name must still reach its own lifeline, and start on the canvas.
        let startToEndAtLifeline = lifeline - (width - 1)
        return max(start, startToEndAtLifeline, 0)
    }

    private func style(of participant: SequenceDiagram.Participant) -> Style {
        // Clients and services have no state to show.
        guard case .node(let node) = participant, node.index < snapshot.nodeStates.count else {
            return .label
        }
        return switch snapshot.nodeStates[node.index] {
        case .running: .title
        case .paused: .paused
        case .down: .crashed
        }
    }
}
