import Engine
import TestSupport
import Testing
import Text

@testable import Drawing

/// Properties of the map for random topologies, node counts, names and sizes.
struct MapLegibilityTests {
    /// A cluster in the middle of a flood, drawn without colours.
    private struct Example: CustomStringConvertible {
        let seed: Int
        let snapshot: ClusterSnapshot
        let layout: ClusterLayout
        let plan: LinkPlan
        let picture: Canvas

        init(seed: Int, topology: ClusterTopology? = nil) {
            var random = RandomStream(seed: UInt64(seed), purpose: .workload)
            let count = 2 + random.integer(below: random.coin() ? 28 : 70)
            let topology = topology ?? Self.topology(nodeCount: count, using: &random)
            let holders = (0..<count).filter { $0 == 0 || random.integer(below: 4) > 0 }
            var snapshot = ClusterSnapshot.example(topology, nodeCount: count).knowing(holders)
            for source in holders {
                guard let node = snapshot.neighbors[source].last, random.coin() else { continue }
                snapshot = snapshot.sending(
                    random.coin() ? .useful : .redundant, from: source, to: node.index,
                    hundredths: random.integer(below: 100))
            }
            var pane = ClusterPane(
                snapshot: snapshot, glyphs: .braille, focus: snapshot.spread(of: ValueID(0)))
            let arrivals = holders.map {
                ValueArrivals.Arrival(node: NodeID($0), at: .zero + .milliseconds(Int64($0) * 30))
            }
            pane.arrivalDisplay = .digits
            pane.arrivalMap = ArrivalMap(
                ValueArrivals(of: ValueID(0), arrivals), nodeCount: count,
                initialSpan: .milliseconds(800)
            )
            let (columns, rows) = (30 + random.integer(below: 60), 8 + random.integer(below: 24))
            var canvas = Canvas(columns: columns, rows: rows)
            pane.drawPicture(on: &canvas, in: canvas.bounds)
            let layout = ClusterLayout(snapshot, columns: columns, rows: rows)
            (self.seed, self.snapshot, self.layout, picture) = (seed, snapshot, layout, canvas)
            plan = pane.linkPlan(for: layout, columns: columns, rows: rows)
        }

        /// Returns a built-in topology, or a random tree with names of random lengths.
        private static func topology(nodeCount: Int, using random: inout RandomStream)
            -> ClusterTopology
        {
            let sparse = ClusterTopology.all.filter { $0 != .total && $0 != .chords }
            if random.integer(below: 4) > 0 { return sparse[random.integer(below: sparse.count)] }
            var neighbors = [[NodeID]](repeating: [], count: nodeCount)
            for node in 1..<nodeCount {
                let parent = random.integer(below: node)
                neighbors[parent].append(NodeID(node))
                neighbors[node].append(NodeID(parent))
            }
            let names = (0..<nodeCount).map {
                "x" + "datacentre".prefix(random.integer(below: 9)) + "\($0)"
            }
            return ClusterTopology(TopologyGraph(neighbors: neighbors, names: names), name: "tree")
        }

        var hasNames: Bool { !layout.isTerritory && layout.nodeSize != .dot }

        /// Returns the text in a node.
        func name(of node: Int) -> String {
            layout.shortensNamesToNumbers
                ? "\(node)" : layout.labels.isEmpty ? "n\(node)" : layout.labels[node]
        }

        /// Returns the glyphs of a row, from the column before `area` to the column after it.
        func text(around area: Rect, row: Int) -> String {
            (area.column - 1...area.endColumn).map { "\(picture[$0, row].glyph)" }.joined()
        }

        var description: String {
            "seed \(seed), \(snapshot.topology) of \(snapshot.neighbors.count)\n\(picture.text)"
        }
    }

    @Test(arguments: 0..<(LongTests.areWanted ? 60 : 15))
    func `Names and labels are whole, and touch no other text`(seed: Int) {
        let example = Example(seed: seed)
        #expect(example.layout.positions.count == example.snapshot.neighbors.count)
        guard example.hasNames else { return }
        for node in example.layout.positions.indices {
            let box = example.layout.area(of: node)
            let row = example.layout.hasRoomForValueSets ? box.row : box.middle.row
            let words = example.text(around: box, row: row).split {
                $0 != "…" && !($0.isASCII && ($0.isLetter || $0.isNumber))
            }
            #expect(words.contains(example.name(of: node)[...]), "node \(node), \(example)")
        }
        for label in example.plan.labels {
            let text = example.text(around: label.area, row: label.area.row)
            // A message may take the place of the arrow.
            let parts = label.text.split(separator: "→")
            #expect(parts.allSatisfy { text.contains($0) }, "\(label.text), \(example)")
        }
        let cells = example.plan.links.flatMap(\.route.steps).map(\.cell)
        #expect(cells.allSatisfy { example.plan.router.owners[$0] < 0 }, "\(example)")
    }

    @Test(arguments: 0..<40)
    func `A line is one piece`(seed: Int) {
        let example = Example(seed: seed, topology: .line)
        let count = example.snapshot.neighbors.count
        #expect(example.plan.links.count == count - 1, "\(example)")
        #expect(example.plan.labels.isEmpty && !example.plan.omitsLinks, "\(example)")
    }
}
