import Engine
import Testing

@testable import GossipTUI

/// The instruction while the user chooses two nodes.
struct LinkPromptTests {
    @Test(arguments: [ModeTraits.Drag.link, .cutOrLink, .drop], [true, false])
    func `a key is offered only while no popup takes it`(
        meaning: ModeTraits.Drag, acceptsKeys: Bool
    ) {
        let state = Player().state
        var selection = state.run.selection
        selection.linkStart = NodeID(12)
        let prompt = LinkPrompt(
            selection: selection, snapshot: state.run.cluster.snapshot, dragEffect: meaning,
            keys: state.keys, acceptsKeys: acceptsKeys)
        #expect((prompt.text != nil) == acceptsKeys)
    }
}
