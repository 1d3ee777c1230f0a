import Drawing
import Engine
import Testing

@testable import GossipTUI

struct MenuPositionTests {
    private static func state(_ columns: Int, _ rows: Int) -> DashboardState {
        let run = ClusterRun(Scenario())
        return DashboardState(
            snapshot: run.snapshot(recentValueCount: columns), columns: columns, rows: rows)
    }

    @Test(arguments: [(120, 40), (160, 50), (160, 24)])
    func menusHideNothingOfTheClusterIfThereArePanesBesideIt(columns: Int, rows: Int) throws {
        let state = Self.state(columns, rows)
        let slot = try #require(ScreenLayout(state).slots.first { $0.pane == .cluster })
        #expect(ScreenLayout(state).popupArea.column >= slot.frame.column + slot.frame.columns)
    }

    @Test(arguments: [(100, 24), (80, 24), (80, 50), (40, 13)])
    func otherwiseTheyLeaveTheUpperHalfOfTheClusterVisible(columns: Int, rows: Int) throws {
        let state = Self.state(columns, rows)
        let slot = try #require(ScreenLayout(state).slots.first { $0.pane == .cluster })
        #expect(ScreenLayout(state).popupArea.row >= slot.frame.row + slot.frame.rows / 2)
    }

    @Test func aClickFindsEntriesThatShareALine() throws {
        var state = Self.state(80, 24)
        _ = state.perform(.cluster(.openPartitionMenu))
        let lines = render(state).text.split(separator: "\n").map(String.init)
        for binding in state.keys.partitionMenu {
            let row = try #require(lines.firstIndex { $0.contains(binding.summary) })
            let start = try #require(lines[row].firstRange(of: binding.summary)).lowerBound
            let column = lines[row].distance(from: lines[row].startIndex, to: start)
            let menu = PartitionMenu(
                bindings: state.keys.partitionMenu, in: ScreenLayout(state).popupArea)
            #expect(menu.action(at: Point(column: column, row: row)) == binding.action)
        }
    }
}
