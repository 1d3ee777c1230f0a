import Engine

/// The opening animation. Its end, the mouse, or any key that does not quit starts the playground.
struct IntroMode: ModeBehavior, Hashable {
    static let keysText = "any key: try it yourself   q: quit"

    /// Returns true if a key that ends the intro then also performs its usual `action`.
    ///
    /// That holds for the keys that the README tells the user to try. The user may have pressed any
    /// other key only because the screen says "any key", and would be surprised by its action.
    static func passesOn(_ action: Action) -> Bool {
        [
            .cluster(.nextTopology), .cluster(.togglePartition), .cluster(.cycleBatchInterval),
            .view(.next), .help(.toggle),
        ].contains(action)
    }

    var traits: ModeTraits { ModeTraits(hasMainKeys: false) }

    func action(for key: Key, in state: DashboardState) -> Action? {
        (key == .control("c") || key == "q") ? .quit : .run(.startPlayground)
    }

    func action(for mouse: Mouse, in state: DashboardState) -> Action? { .run(.startPlayground) }

    func close(in state: inout DashboardState) -> ActionResult { state.startDefaultCluster() }

    /// The user cannot return to the intro with undo.
    func keepsRun(after effect: Effect) -> Bool { false }
}
