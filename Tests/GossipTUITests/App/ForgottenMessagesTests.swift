import Engine
import Formats
import Testing

@testable import GossipTUI

/// Exports of a run that has forgotten its oldest messages.
struct ForgottenMessagesTests {
    @Test func `an export that begins with a client's message says that earlier ones are missing`()
        throws
    {
        // A single node exchanges messages only with its clients.
        var scenario = Scenario.interactiveDefault
        scenario.nodeCount = 1
        scenario.workload = Workload()
        scenario.workload.rate = 1_000
        var player = Player(scenario)
        player.play(to: .zero + .seconds(5))
        player.type("messages all")
        let run = player.clusters.first.history.run
        try #require(run.hasForgottenMessages)
        let oldest = try #require(run.messages(1, from: 0, .all).first)

        let omitted = player.clusters.first.history.run.omittedParts(
            before: oldest, after: oldest, player.state.run.messageFilter)
        #expect(omitted == ["earlier", "later"])
    }
}
