import Testing

@testable import Drawing
@testable import Engine
@testable import GossipTUI

/// The panes of real nodes that keep logs, registers or lists.
@Suite struct KeysPaneTests {
    private func logs() -> LogsPane {
        var logs = KeyLogs(nodeCount: 2)
        for offset in 0..<6 {
            logs.record(
                [LogSighting(key: 9, offset: offset, message: offset, isNew: true)],
                by: NodeID(0))
        }
        logs.record([LogSighting(key: 9, offset: 5, message: 9, isNew: true)], by: NodeID(1))
        logs.record(
            [0, 1, 3].map { LogSighting(key: 9, offset: $0, message: $0, isNew: false) },
            by: NodeID(1))
        logs.record([LogSighting(key: 12, offset: 0, message: 1, isNew: true)], by: NodeID(1))
        return LogsPane(
            snapshot: .example(.grid, nodeCount: 2), logs: logs.logs, glyphs: .braille)
    }

    @Test func `A log has a sign for each offset, and its end at each node`() {
        #expect(
            drawn(logs(), columns: 40, rows: 7).text == """
                key                               n0  n1
                12   □                             –   0
                9    ■■·■□✗                        5   5



                ✗ assigned twice  · skipped  ■ polled
                """)
    }

    @Test func `An operation is a column`() {
        var operations = NewestOperations()
        operations.record([KeyStep(key: 3, text: "w1", isWrite: true)], by: NodeID(0), at: .zero)
        operations.record(
            [
                KeyStep(key: 5, text: "r2", isWrite: false),
                KeyStep(key: 3, text: "r1", isWrite: false),
                KeyStep(key: 3, text: "w2", isWrite: true),
            ], by: NodeID(1), at: .zero)
        operations.record([KeyStep(key: 4, text: "w7", isWrite: true)], by: NodeID(0), at: .zero)
        let pane = RegistersPane(operations: operations, names: NodeNames(), isMoving: false)
        #expect(
            drawn(pane, columns: 24, rows: 4).text == """
                key  n0  n1     n0
                5        r2
                4        │      w7
                3    w1  r1 w2
                """)
    }

    @Test func `The log tells what replies did`() {
        func line(_ answer: KeyedAnswer) -> String {
            let operation = ClientOperation(number: 7, node: NodeID(1), action: .call(0))
            let entry = NumberedEvent(number: 3, instant: .zero, event: .completed(operation))
            let pane = LogPane(
                entries: [entry], filter: LogFilter(), offset: 0, glyphs: .braille,
                hasValues: false, answers: [3: answer])
            return drawn(pane, columns: 60, rows: 1).text
        }
        let sent = LogSighting(key: 9, offset: 2, message: 5, isNew: true)
        #expect(line(.messages([sent])) == "0:00.00  n1  puts 5 into log 9 at offset 2")
        let polled = [(9, 3), (8, 0), (9, 4)].map {
            LogSighting(key: $0, offset: $1, message: 1, isNew: false)
        }
        #expect(line(.messages(polled)) == "0:00.00  n1  shows 9: 3 to 4  8: 0")
        #expect(line(.messages([])) == "0:00.00  n1  has nothing new")
        let steps = [(41, "r5"), (40, "w2"), (41, "w6")].map {
            KeyStep(key: $0, text: $1, isWrite: false)
        }
        #expect(line(.steps(steps)) == "0:00.00  n1  does 41: r5 w6  40: w2")
    }

    @Test func `The panes draw nothing outside their area, however small`() {
        let untouched = Cell(glyph: "~", style: .selected)
        var blank = Canvas(columns: 50, rows: 14)
        blank.fill(blank.bounds, with: untouched)
        for columns in 0...30 {
            for rows in 0...9 {
                let area = Rect(column: 10, row: 2, columns: columns, rows: rows)
                var canvas = blank
                logs().draw(on: &canvas, in: area)
                canvas.fill(area, with: untouched)
                #expect(canvas == blank, "\(columns)x\(rows)")
            }
        }
    }

    @Test(arguments: [(60, 20, true), (24, 9, true), (60, 8, false), (10, 20, false)])
    func `Services stand below the nodes if there is room`(
        columns: Int, rows: Int, hasRoom: Bool
    ) {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: 4)
        snapshot.services = [4, 5].map { UsedService(NodeID($0), users: NodeSet()) }
        let layout = ClusterLayout(snapshot, columns: columns, rows: rows)
        #expect(layout.serviceAreas.count == (hasRoom ? 2 : 0))
        let nodes = layout.positions.indices.map(layout.area(of:))
        for area in layout.serviceAreas {
            #expect(area.column >= 0 && area.column + area.columns <= columns)
            #expect(area.row + area.rows <= rows)
            #expect(nodes.allSatisfy { $0.row + $0.rows <= area.row })
        }
    }

    @Test func `A service is drawn with its name and the messages to it`() {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: 2)
        snapshot.neighbors = [[], []]
        snapshot.names = NodeNames(["n0", "n1"], services: ["lin-kv"])
        snapshot.services = [UsedService(NodeID(2), users: NodeSet([NodeID(0)]))]
        let idle = snapshot.picture(50, 16)
        #expect(idle.words == ["n0", "n1", "lin", "kv"])
        let message = snapshot.sending(.useful, from: 0, to: 2, hundredths: 50).messages
        snapshot.serviceMessages = message
        // A head, a body and a tail.
        #expect(snapshot.picture(50, 16).cells(styled: .useful).count == 3)
        #expect(idle.cells(styled: .useful).isEmpty)
    }
}
