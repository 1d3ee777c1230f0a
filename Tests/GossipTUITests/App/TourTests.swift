import Engine
import Formats
import TestSupport
import Testing

@testable import Drawing
@testable import GossipTUI

/// The first minute: each step finishes, and names the next key.
struct TourTests {
    private func newcomer(columns: Int = 120, rows: Int = 40, seed: UInt64 = 42) -> Player {
        var player = Player(
            Scenario.interactiveDefault.withoutAntiEntropy.seeded(seed), columns: columns,
            rows: rows)
        player.state.run.exploration.enablesAntiEntropyAtFault = true
        player.state.preferences.hasAutomaticSpeed = true
        return player
    }

    /// Presses `key`, and plays until auto-paused. Returns the pacing of each turn.
    @discardableResult
    private func finish(_ key: Key, _ player: inout Player) throws -> [Pacing.Status] {
        player.takeTurn(pressing: key)
        var turns: [Pacing.Status] = []
        while player.state.run.clock.pacing != .autoPaused {
            try #require(turns.count < 4_000)
            player.takeTurn()
            turns.append(player.state.run.clock.pacing)
        }
        return turns
    }

    private func map(of player: Player) throws -> Canvas {
        let area = try #require(ScreenGeometry(state: player.state).clusterArea)
        var canvas = Canvas(columns: area.columns, rows: area.rows)
        MapView.mainMap(of: player.state, in: nil).drawPicture(on: &canvas, in: canvas.bounds)
        return canvas
    }

    @Test(arguments: [(80, 24), (120, 40)])
    func `Each step rests, and names the next key`(columns: Int, rows: Int) throws {
        var player = newcomer(columns: columns, rows: rows)
        #expect(render(player.state).text.contains("next: t turns the grid into a heap"))

        let steps: [(Key, [String])] = [
            ("t", ["next: p cuts", "All 25 nodes"]), ("p", ["next: p heals", "15 of 15"]),
            ("p", ["next: i sends", "partition healed after", "Repaired"]),
        ]
        for (key, phrases) in steps {
            try finish(key, &player)
            let time = player.now
            for _ in 0..<50 { player.takeTurn() }
            let text = render(player.state).text
            #expect(
                player.now == time && (phrases + ["auto-paused"]).allSatisfy(text.contains),
                "\(text)")
        }

        // Batches need no rest, because they are in every frame.
        player.takeTurn(pressing: "i")
        for _ in 0..<100 {
            player.takeTurn()
            #expect(player.state.run.clock.pacing == .usual)
        }
        let text = render(player.state).text
        #expect(
            ["next: r races", "fewer messages, but slower"].allSatisfy(text.contains), "\(text)")
    }

    @Test(arguments: LongTests.sample(UInt64(0)..<8, oneIn: 3))
    func `After a cut of any length, the clock rests when all agree, at the repair`(seed: UInt64)
        throws
    {
        var player = newcomer(seed: seed)
        if seed.isMultiple(of: 2) { try finish("t", &player) }
        try finish("p", &player)
        player.wait(40 * Int(seed))
        try finish("p", &player)

        #expect(player.state.run.cluster.snapshot.valueStates.incomplete.isEmpty)
        let crossing = try #require(
            player.state.run.cluster.comparison?.change.healingOfCut?.arrivalAcrossCut)
        let layout = ScreenGeometry(state: player.state).clusterLayout
        let map = try map(of: player)
        #expect(map.cells(styled: .cut, .tree).isEmpty && !map.text.contains("╳"))
        for node in [try #require(crossing.source), crossing.node] {
            let surroundings = layout.area(of: node.index).inset(columns: -2, rows: -1)
            #expect(
                map.cells(styled: .crossing, .crossingEnd).contains(where: surroundings.contains),
                "\(map.text)")
        }
        #expect(
            player.state.run.shownValue.arrivalMaps[0]?.timeNote(at: crossing.node.index) == "++")
    }

    @Test(.needsOptimizedEngine)
    func `A value that begins just before the rest postpones it`() throws {
        var player = newcomer()
        player.play(to: .zero + .seconds(1))
        try finish("t", &player)
        try finish("p", &player)
        for milliseconds in stride(from: Int64(5_300), through: 5_500, by: 30) {
            var healing = player
            healing.play(to: .zero + .milliseconds(milliseconds))
            try finish("p", &healing)
            #expect(
                healing.state.run.cluster.snapshot.valueStates.incomplete.isEmpty, "\(milliseconds)"
            )
        }
    }

    @Test(.needsOptimizedEngine)
    func `The wait for a repair passes quickly, unless the user has chosen the speed`() throws {
        var player = newcomer()
        player.type("gossip-interval 40s")
        try finish("p", &player)
        var patient = player
        patient.type("speed 0.25")

        let quick = try finish("p", &player)
        let slow = try finish("p", &patient)
        #expect(quick.contains(.fastForward) && !slow.contains(.fastForward))
        #expect(quick.count < slow.count && player.now == patient.now)
    }

    @Test func `Grid and heap are offered as each other's rivals`() {
        for (keys, names) in [([], ["grid", "heap"]), (["t"], ["heap", "grid"])]
            as [([Key], [String])]
        {
            var player = newcomer(columns: 80, rows: 24)
            for key in keys + ["r"] { player.press(key) }
            let text = render(player.state).text
            #expect(
                text.contains("Enter races \(names[0]) against \(names[1])")
                    && !text.contains("tree4"))

            player.press(.enter)
            #expect(player.state.run.mode.behavior.clusterNames == names)
            #expect(render(player.state).text.contains("→14 →16 →18"))
        }
    }

    @Test(.needsOptimizedEngine)
    func `A race says what would repair its lost values`() {
        var player = newcomer(columns: 80, rows: 24)
        player.type("race")
        for _ in 0..<2 {
            player.takeTurn(pressing: "p")
            for _ in 0..<300 { player.takeTurn() }
        }
        #expect(render(player.state).text.contains("--gossip-mode push"))
    }

    @Test func `A preset from the menu runs in real time`() {
        var player = newcomer()
        for key in [.enter, .up, .right, .escape, "t"] as [Key] { player.press(key) }
        #expect(player.state.getsVerdict && player.state.run.clock.speed == .realTime)
    }

    @Test(arguments: ["t", "p", "i", "?", .control("i")] as [Key])
    func `The README's keys also act during the intro`(key: Key) {
        var watching = newcomer()
        watching.model.replaceInitialRun(with: .run(.playIntro), speed: .realTime)
        var playing = watching
        playing.press("x")
        let untouched = render(playing.state)

        watching.press(key)
        playing.press(key)
        #expect(
            render(watching.state) == render(playing.state) && render(playing.state) != untouched)
    }
}
