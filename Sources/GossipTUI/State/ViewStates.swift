/// The user's choices in one view, such as a filter or a scroll position. They belong to the run.
protocol ViewState: Hashable, Sendable {
    init()
    /// Forgets what refers to the previous run. The next one has `nodeCount` nodes.
    mutating func reset(nodeCount: Int)
}

extension ViewState {
    mutating func reset(nodeCount: Int) { self = Self() }

    fileprivate func isEqual(to other: (any ViewState)?) -> Bool {
        other as? Self ?? Self() == self
    }
}

/// The states of all views, by their types, so that a view needs no member in `DashboardState`.
struct ViewStates: Hashable {
    /// The states that have been set.
    private var states: [ObjectIdentifier: any ViewState] = [:]

    subscript<State: ViewState>(type: State.Type) -> State {
        get { states[ObjectIdentifier(type)] as? State ?? State() }
        set { states[ObjectIdentifier(type)] = newValue }
    }

    mutating func reset(nodeCount: Int) {
        for key in Array(states.keys) { states[key]?.reset(nodeCount: nodeCount) }
    }

    static func == (one: ViewStates, other: ViewStates) -> Bool {
        one.states.allSatisfy { $1.isEqual(to: other.states[$0]) }
            && other.states.allSatisfy { $1.isEqual(to: one.states[$0]) }
    }

    /// Adds nothing, since a state that was never set equals one that has its initial value.
    func hash(into hasher: inout Hasher) {}
}
