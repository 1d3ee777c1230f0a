import Engine

/// The opening animation. Its end, or any key, starts the playground.
struct IntroMode: ModeBehavior, Hashable {
    /// The line below the caption.
    static let keysText = "any key: try it yourself   q: quit"

    /// Returns true if a key that ends the intro then also performs its usual `action`.
    ///
    /// That holds for the keys that the README tells the user to try. Any other key was perhaps
    /// pressed as "any key", without the wish for its action.
    static func passesOn(_ action: Action) -> Bool {
        [
            .cluster(.nextTopology), .cluster(.toggleCut), .cluster(.cycleBatchInterval),
            .view(.next), .help(.toggle),
        ].contains(action)
    }

    var traits: ModeTraits { ModeTraits(hasMainKeys: false) }

    func action(for key: Key, in state: DashboardState) -> Action? {
        (key == .control("c") || key == "q") ? .quit : .run(.play)
    }

    func action(for mouse: Mouse, in state: DashboardState) -> Action? { .run(.play) }

    func close(in state: inout DashboardState) -> ActionResult { state.play() }

    /// The user cannot return to the intro with undo.
    func isKept(after effect: Effect) -> Bool { false }
}
