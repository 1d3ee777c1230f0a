import Drawing
import Engine
import Text

/// The frame and the texts of one cluster in a race.
///
/// ```
/// ╭ heap ── first! ────────────────╮   the name and the status
/// │              n0                │
/// │ this value  400 ms  4 hops     │   the progress
/// ```
struct RaceLane {
    let race: Race
    let side: Int
    let now: Instant

    /// The width of a title below which the status is brief: `+300 ms` for `300 ms later`.
    private static let minColumnsForLongStatus = 37
    /// The narrowest title in which a name may be shortened to make room for the status.
    private static let minColumnsForShortenedName = 27

    private var name: String { race.names[side] }

    /// The spread of the current value through this cluster; nil before the first value.
    private var run: RaceCourse.Run? { race.course.heats.last?.runs[side] }

    private var hasWon: Bool { race.course.heats.last?.leaders(at: now).contains(side) ?? false }

    func drawFrame(_ commentary: RaceCommentary, on canvas: inout Canvas, in lane: RaceLayout.Lane)
    {
        let area = lane.frame
        let hasWon = hasWon
        let style: Style = hasWon ? .informed : .frame
        canvas.drawBox(area, style: .frame)

        // The winner's frame is coloured from the top down to the progress. The histogram below is
        // about all values, so its part of the frame stays plain.
        canvas.fill(area.line(0).inset(columns: 1), with: Cell(glyph: "─", style: style))
        for row in area.row...lane.progress.row {
            canvas[area.column, row].style = style
            canvas[area.endColumn - 1, row].style = style
        }

        let columns = lane.title.columns
        let isBrief = lane.legend.isInUpperEdge || columns < Self.minColumnsForLongStatus
        let status = commentary.status(of: side, isBrief: isBrief)
        canvas.writeLine(
            title(status: status, columns: columns, hasWon: hasWon, edgeStyle: style),
            in: lane.title)
    }

    /// Returns ` name ── status ` within `columns`. If both do not fit, the status is left
    /// out, unless the name has several words and there are enough columns to shorten it.
    private func title(status: String, columns: Int, hasWon: Bool, edgeStyle: Style) -> StyledText {
        let blanksAroundName = 2
        let nameRoom = columns - blanksAroundName
        let nameRoomBesideStatus = nameRoom - " ── \(status) ".displayWidth

        let fitsWhole = name.displayWidth <= nameRoomBesideStatus
        let canShortenName = name.contains(" ") && columns >= Self.minColumnsForShortenedName
        guard fitsWhole || canShortenName else { return nameText(within: nameRoom) }

        let note = StyledText("── ", edgeStyle) + StyledText("\(status) ", hasWon ? .best : .label)
        return nameText(within: nameRoomBesideStatus) + (status.isEmpty ? .empty : note)
    }

    private func nameText(within columns: Int) -> StyledText {
        StyledText(" \(name.shortened(to: max(1, columns))) ", .title)
    }

    /// Returns the line about the current value, such as `this value  400 ms  4 hops`, with as many
    /// of its parts as fit.
    func progress(within columns: Int) -> StyledText {
        guard let run else { return .empty }
        let result = result
        let heading = StyledText.label("this value")
        let hops = StyledText.label(run.hopCount.groupedWithNoun("hop"))
        let longCost = StyledText.label(run.messageCount?.groupedWithNoun("message") ?? "")
        let shortCost = StyledText.label(run.messageCount?.groupedWithNoun("msg") ?? "")

        let formsFromLongest: [[StyledText]] = [
            [heading, result, hops, longCost], [heading, result, hops, shortCost],
            [heading, result, shortCost], [result, shortCost],
        ]
        return formsFromLongest.map { .joining($0) }.first { $0.columns <= columns } ?? result
    }

    /// Returns the whole lane in one line, for a screen without room for maps.
    func summary(_ commentary: RaceCommentary) -> StyledText {
        StyledText("\(name)  ", .title) + result + .label("  \(commentary.status(of: side))")
    }

    /// The nodes that the current value has reached, `19 of 25`, or, once it has reached all, its
    /// time or rounds.
    private var result: StyledText {
        let text = run.map { $0.result ?? "\($0.holderCount.grouped) of \($0.nodeCount.grouped)" }
        return StyledText(text ?? "", hasWon ? .informed : .metric)
    }
}
