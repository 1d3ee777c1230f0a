import Drawing
import TestSupport
import Testing

@testable import Engine
@testable import GossipTUI

struct ClusterLinksTests {
    /// Returns the cluster with only the links from `source` to `destination` and back.
    private func onlyLink(
        _ source: Int, _ destination: Int, of snapshot: ClusterSnapshot
    ) -> ClusterSnapshot {
        var snapshot = snapshot
        snapshot.neighbors = [[NodeID]](repeating: [], count: snapshot.neighbors.count)
        snapshot.neighbors[source] = [NodeID(destination)]
        snapshot.neighbors[destination] = [NodeID(source)]
        return snapshot
    }

    @Test func `Only links that values take are drawn`() throws {
        func isLinked(_ topology: ClusterTopology, _ spreading: BroadcastProtocol) -> Bool {
            var snapshot = ClusterSnapshot.example(topology, nodeCount: 25)
            snapshot.scenario.broadcastProtocol = spreading
            let hasLinks = !snapshot.picture(118, 32).cells(styled: .link).isEmpty
            let pane = ClusterPane(snapshot: snapshot, glyphs: .braille)
            #expect(pane.sizePhrase.contains(",") == hasLinks, "\(pane.sizePhrase)")
            return hasLinks
        }
        let repair = AntiEntropy.push(every: .seconds(5), fanout: 5, relays: true)
        #expect(isLinked(.grid, BroadcastProtocol(antiEntropy: repair)))
        for dissemination in [DisseminationRule.infectAndDie(fanout: 3), .antiEntropyOnly, .direct]
        {
            let spreading = BroadcastProtocol(dissemination, antiEntropy: repair)
            #expect(!isLinked(.grid, spreading), "\(dissemination)")
        }
        #expect(isLinked(.total, BroadcastProtocol(.direct)))
        var spreading = BroadcastProtocol(.antiEntropyOnly)
        for (scheme, topology, hasLinks) in [
            (
                DisseminationRule.memberlist(fanout: 3, multiplier: 4, probes: false),
                ClusterTopology.grid,
                false
            ),
            (.plumtree(graftTimeout: .seconds(1)), .grid, true), (.hub, .grid, false),
            (.hub, .star, true),
        ] {
            spreading.rule = scheme
            #expect(isLinked(topology, spreading) == hasLinks, "\(scheme)")
        }
    }

    @Test func `Without links, a line shows the cut, too`() {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: 25).cut(off: [3, 4])
        snapshot.scenario.broadcastProtocol.rule = .infectAndDie(fanout: 3)
        for (columns, rows) in [(78, 13), (118, 32)] {
            let picture = snapshot.picture(columns, rows)
            #expect(picture.cells(styled: .cut).count > rows / 4)
            #expect(!picture.text.contains("╳"))
        }
    }

    @Test(
        "Every link can be seen", .needsOptimizedEngine,
        arguments: LongTests.sample(ClusterTopology.all, oneIn: 3))
    func linksAreVisible(topology: ClusterTopology) {
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 25)
        for (columns, rows) in LongTests.sample([(118, 32), (150, 40), (198, 56)], oneIn: 3) {
            for (source, destinations) in snapshot.neighbors.enumerated() {
                for destination in destinations where source < destination.index {
                    let picture = onlyLink(source, destination.index, of: snapshot)
                        .picture(columns, rows)
                    #expect(
                        !picture.cells(styled: .link).isEmpty,
                        "n\(source) to \(destination) in \(columns)x\(rows)")
                }
            }
        }
    }

    @Test("Links never cover a node", arguments: ClusterTopology.all)
    func linksStayBelow(topology: ClusterTopology) {
        let snapshot = ClusterSnapshot.example(topology, nodeCount: 25).knowing([3])
        for (columns, rows) in [(78, 14), (118, 32)] {
            let layout = snapshot.layout(columns, rows)
            var bare = snapshot
            // Links of nodes to themselves are marks on the node.
            bare.neighbors = bare.neighbors.enumerated().map { index, neighbors in
                neighbors.filter { $0.index == index }
            }
            let linked = snapshot.picture(columns, rows, about: 0)
            let unlinked = bare.picture(columns, rows, about: 0)
            for node in 0..<25 {
                let area = layout.area(of: node)
                #expect(linked.cells(in: area) == unlinked.cells(in: area), "n\(node)")
            }
        }
    }

    @Test("The line of a partition crosses the cut link; whole links stay whole")
    func cutIsDrawn() {
        let cut = ClusterSnapshot.example(.line, nodeCount: 3).cut(off: [2])
        let picture = cut.picture(60, 1)
        let areas = (0..<3).map(cut.layout(60, 1).area)
        let whole = areas[0].column + areas[0].columns..<areas[1].column
        let broken = areas[1].column + areas[1].columns..<areas[2].column
        #expect(whole.allSatisfy { picture[$0, 0].style != .cut && picture[$0, 0] != .blank })
        let cells = broken.map { picture[$0, 0] }
        #expect(cells.filter { $0.style == .cut }.map(\.glyph) == ["┃"])
    }

    @Test func `The message that crossed a healed cut is an arrow, and no cross is left`() {
        let line = ClusterSnapshot.example(.line, nodeCount: 3)
        var pane = ClusterPane(snapshot: line, glyphs: .braille)
        pane.caption = nil
        pane.arrivalAcrossCut = .init(
            node: NodeID(1), source: NodeID(2), kind: .repair, sentAt: .zero, at: line.now)
        var canvas = Canvas(columns: 60, rows: 1)
        pane.draw(on: &canvas, in: canvas.bounds)
        #expect(canvas.text.contains("◀━━━") && !canvas.text.contains("╳"))
        #expect(canvas.cells(styled: .cut).isEmpty)
    }

    @Test("A link blocked in one direction only is cut")
    func oneWayCut() {
        for source in [0, 1] {
            var snapshot = ClusterSnapshot.example(.line, nodeCount: 2)
            snapshot.blockedLinks = .oneWay(from: source)
            #expect(snapshot.picture(40, 1).text.contains("╳"))
        }
    }

    @Test("If a cut divides nothing, each cut link has its cross")
    func everyCutHasACross() {
        var snapshot = ClusterSnapshot.example(.grid, nodeCount: 25)
        let links = LinkGroup(
            from: .nodes(NodeSet([NodeID(12)])),
            to: .nodes(NodeSet([7, 11, 13].map(NodeID.init))), isMutual: true)
        snapshot.blockedLinks = BlockedLinks(links, nodeCount: 25)
        snapshot.sides = snapshot.blockedLinks.sides(nodeCount: 25)
        #expect(snapshot.picture(118, 32).text.count { $0 == "╳" } == 3)
    }

    @Test("Where all links would be a blob, those of the selected node are seen, and a note")
    func totalIsNoBlob() {
        let total = ClusterSnapshot.example(.total, nodeCount: 25)
        for (columns, rows) in [(78, 14), (64, 22), (198, 56)] {
            for glyphs in GlyphSet.allCases {
                let picture = total.picture(columns, rows, glyphs, selecting: 6)
                #expect(picture.cells(styled: .link).count * 5 < columns * rows * 3)
            }
        }
        // The links across the middle show that it is no ring.
        let ring = ClusterSnapshot.example(.ring, nodeCount: 25).picture(64, 22)
        #expect(
            total.picture(64, 22).cells(styled: .link).count
                > 5 * ring.cells(styled: .link).count)
        let left = total.picture(64, 22, selecting: 19)
        #expect(left.text.contains("some links"))
        #expect(left.text != total.picture(64, 22, selecting: 6).text)
    }
}
