import Drawing
import Engine
import Testing

@testable import GossipTUI

struct ClusterMessagesTests {
    /// Two nodes with a link between them, in one row of 40 cells.
    private let pair = ClusterSnapshot.example(.line, nodeCount: 2)

    /// The columns of the link.
    private var link: Range<Int> {
        let areas = (0..<2).map(pair.layout(40, 1).area)
        return areas[0].column + areas[0].columns..<areas[1].column
    }

    private func columns(of styles: Style..., in snapshot: ClusterSnapshot) -> [Int] {
        let picture = snapshot.picture(40, 1)
        return (0..<40).filter { styles.contains(picture[$0, 0].style) }
    }

    @Test("A message moves along its link, from the sender to the receiver")
    func messageMoves() {
        for (source, destination) in [(0, 1), (1, 0)] {
            for hundredths in [0, 30, 50, 70, 100] {
                let sending = pair.sending(
                    .useful, from: source, to: destination, hundredths: hundredths)
                let share = Double(source == 0 ? hundredths : 100 - hundredths) / 100
                let expected = Double(link.lowerBound) + share * Double(link.count - 1)
                let picture = sending.picture(40, 1)
                let heads = link.filter { picture[$0, 0].glyph == (source == 0 ? "▶" : "◀") }
                #expect(heads.count == 1)
                #expect(heads.allSatisfy { abs(Double($0) - expected) <= 1 }, "\(hundredths)")
            }
        }
    }

    @Test func `Heavy traffic leaves the forks and arrowheads of a small heap visible`() {
        let idle = ClusterSnapshot.example(.heap, nodeCount: 25)
        var busy = idle
        for (source, destinations) in idle.neighbors.enumerated() {
            for node in destinations {
                for hundredths in [20, 70] {
                    busy = busy.sending(
                        .redundant, from: source, to: node.index, hundredths: hundredths)
                }
            }
        }
        let (before, after) = (idle.picture(36, 10).text, busy.picture(36, 10).text)
        #expect(after.count { $0 == "◦" } > 10, "\(after)")
        for sign: Character in ["┴", "▾", "╭", "╮"] {
            #expect(after.count { $0 == sign } == before.count { $0 == sign }, "\(after)")
        }
    }

    /// Returns the cells of the messages on the link, and the styles that they have.
    private func look(_ picture: Canvas) -> String {
        let cells = link.map { picture[$0, 0] }.filter { ![.link, .label].contains($0.style) }
        return cells.map { "\($0.glyph)" }.joined() + " "
            + Set(cells.map { "\($0.style.rawValue)" }).sorted().joined()
    }

    @Test("A message has a head and a tail that show its use, and a batch has its size")
    func rolesDiffer() {
        func look(
            _ role: InFlightMessage.Role, _ values: [Int], _ glyphs: GlyphSet, from source: Int = 0
        ) -> String {
            let snapshot = pair.sending(
                role, from: source, to: 1 - source, hundredths: 50, values: values)
            return self.look(snapshot.picture(40, 1, glyphs))
        }
        #expect(look(.useful, [1], .braille) == "·•▶ u")
        #expect(look(.useful, [1], .braille, from: 1) == "◀•· u")
        for (source, size, glyphs, text) in [
            (0, 12, GlyphSet.braille, "─▇▸─"), (1, 2, .braille, "─◂▪─"), (0, 2, .ascii, "─o>─"),
        ] {
            let batch = pair.sending(
                .useful, from: source, to: 1 - source, hundredths: 50, values: Array(1...size))
            #expect(batch.picture(40, 1, glyphs).text.contains(text))
        }
        #expect(look(.redundant, [1], .braille) == "·◦ r")
        #expect(look(.repair, [1, 2], .braille) == "·◆ R")
        #expect(look(.useful, [1], .ascii) == ".:@ u")
        #expect(look(.redundant, [1], .ascii) == ".o r")
        #expect(look(.repair, [1], .ascii) == ".+ R")
    }

    @Test("A message has the number of its value, and only the followed value has a colour")
    func otherValuesAreQuiet() {
        let both = pair.knowing([0]).knowing([0])
            .sending(.useful, from: 0, to: 1, hundredths: 20, values: [0])
            .sending(.useful, from: 0, to: 1, hundredths: 80, values: [1])
        let picture = both.picture(40, 1, about: 1)
        for (style, text) in [(Style.label, "·0•"), (.focus, "·1▶")] {
            #expect(
                picture.cells(styled: style).map { "\(picture[$0].glyph)" }.joined().contains(text))
        }
    }

    @Test func `A click finds the message below it, and the selected message is marked`() throws {
        let both = pair.sending(.useful, from: 0, to: 1, hundredths: 20)
            .sending(.redundant, from: 1, to: 0, hundredths: 20)
        var pane = ClusterPane(snapshot: both, glyphs: .braille)
        let area = Rect(column: 7, row: 3, columns: 40, rows: 1)
        for number in 0...1 {
            pane.selectedMessageNumber = number
            var canvas = Canvas(columns: 50, rows: 5)
            pane.draw(on: &canvas, in: area)
            let marked = canvas.cells(styled: .selected)
            try #require(!marked.isEmpty)
            #expect(
                marked.allSatisfy {
                    pane.message(atColumn: $0.column, row: $0.row, in: area)?.number == number
                })
        }
        #expect(pane.message(atColumn: 7, row: 3, in: area) == nil)
    }

    @Test func `A click on a message of the map selects it`() throws {
        let grid = ClusterSnapshot.example(.grid, nodeCount: 25)
            .sending(.useful, from: 6, to: 7, hundredths: 50)
        var state = Scene.state(grid, columns: 120, rows: 40)
        let (canvas, area) = (render(state), try #require(ScreenGeometry(state: state).clusterArea))
        let heads = canvas.cells(styled: .useful).filter { canvas[$0].glyph == "▶" }
        let head = try #require(heads.first(where: area.contains))
        _ = state.perform(.mouse(Mouse(gesture: .press, column: head.column, row: head.row)))
        let release = Mouse(gesture: .release, column: head.column, row: head.row)
        #expect(state.perform(.mouse(release)) == .message(.selectNumber(0)))
    }

    @Test func `The text below the picture counts all messages in flight`() {
        var busy = pair.sending(.useful, from: 0, to: 1, hundredths: 20)
        busy.omittedMessageCount = 311
        for (columns, words) in [(44, "312 in flight"), (80, "312 messages in flight")] {
            var canvas = Canvas(columns: columns, rows: 16)
            ClusterPane(snapshot: busy, glyphs: .braille).draw(on: &canvas, in: canvas.bounds)
            #expect(canvas.text.contains(words))
        }
    }

    @Test("Where messages meet, useful is seen before repair, and repair before redundant")
    func precedence() {
        let roles: [InFlightMessage.Role] = [.redundant, .repair, .useful]
        for (low, role) in roles.enumerated() {
            for other in roles[low...] {
                for order in [[role, other], [other, role]] {
                    let meeting = order.reduce(pair) {
                        $0.sending($1, from: 0, to: 1, hundredths: 50)
                    }
                    let alone = pair.sending(other, from: 0, to: 1, hundredths: 50)
                    #expect(look(meeting.picture(40, 1)) == look(alone.picture(40, 1)))
                }
            }
        }
    }

    @Test("Gossip flies straight between nodes without a link")
    func repairFliesStraight() {
        let ring = ClusterSnapshot.example(.ring, nodeCount: 24)
            .sending(.repair, from: 6, to: 18, hundredths: 50)
        let cells = ring.picture(65, 23).cells(styled: .repair)
        #expect(cells.count == 2)
        #expect(cells.allSatisfy { $0.row == 11 && abs($0.column - 32) <= 2 })
    }

    @Test("A message that a cut will stop is not seen; one that is past it arrives")
    func cutStopsMessages() {
        let cut = pair.cut(off: [1])
        let stopped = cut.sending(.useful, from: 0, to: 1, hundredths: 20, fate: .cut)
        #expect(stopped.picture(40, 1) == cut.picture(40, 1))
        let past = cut.sending(.useful, from: 0, to: 1, hundredths: 20)
        #expect(past.picture(40, 1).text.contains("▶"))
    }

    @Test("A message to a node that is down is faint")
    func lostMessagesAreFaint() {
        let down = pair.with([1], .down)
        let lost = down.sending(.useful, from: 0, to: 1, hundredths: 50, fate: .lost)
        #expect(look(lost.picture(40, 1)) == "·◦ -")
    }

    @Test("A message for a paused node waits next to it")
    func waitingMessagesStandAtTheDoor() {
        let waiting = pair.with([1], .paused)
            .sending(.useful, from: 0, to: 1, hundredths: 500, fate: .waits)
        #expect(columns(of: .useful, in: waiting).last == link.upperBound - 1)
    }

    @Test("Messages never cover a node", arguments: ClusterTopology.all)
    func messagesStayBelow(topology: ClusterTopology) {
        let quiet = ClusterSnapshot.example(topology, nodeCount: 25)
        var busy = quiet
        for source in 0..<25 {
            for destination in 0..<25 where source != destination {
                busy = busy.sending(
                    .repair, from: source, to: destination,
                    hundredths: (source * 25 + destination) % 100)
            }
        }
        let layout = quiet.layout(78, 14)
        let (before, after) = (quiet.picture(78, 14), busy.picture(78, 14))
        for node in 0..<25 {
            let area = layout.area(of: node)
            // A receiver in the heap lights up.
            #expect(
                after.cells(in: area).map(\.glyph) == before.cells(in: area).map(\.glyph),
                "n\(node)")
        }
        #expect(after.cells(styled: .repair).count > 100)
    }
}
