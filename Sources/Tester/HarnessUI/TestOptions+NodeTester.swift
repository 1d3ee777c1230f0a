package import GossipTUI
package import Harness

/// Runs the terminal dashboard `gossip-tui`, with the ability to test the user's own programs.
package func runGossipTUIWithTester() { runGossipTUI(tester: TestOptions.self) }

/// Lets the dashboard test real nodes with the options of `gossip-lab test`, and replay such tests.
///
/// This is the entry to the module `HarnessUI`, which puts `Harness` behind the dashboard's `test`
/// and `--replay`. Options or the path of a recorded test go in, and a `RealRun` comes out. The
/// dashboard only declares `NodeTester` and `RealRun`, so it builds without the tester. Read
/// `WatchedTest.swift` next. The tests are in `HarnessTests`.
extension TestOptions: NodeTester {
    package func check() throws { _ = try plan() }

    package func start(storingIn store: String, inRealTime: Bool) throws -> any RealRun {
        var plan = try plan()
        plan.usesVirtualTime = !inRealTime && !plan.runsProtocolFile
        plan.isPaced = plan.usesVirtualTime
        return WatchedTest(plan, storingIn: store)
    }

    package static func replay(_ path: String) throws -> any RealRun {
        try WatchedTest(recordedIn: path)
    }
}
