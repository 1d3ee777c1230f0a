/// The input that the main loop collects for the next turn of `DashboardModel`.
struct DashboardInput: Sendable {
    var keys: [Key] = []
    /// The new size of the screen; nil if it is the same.
    var size: (columns: Int, rows: Int)?
    /// True if the program was suspended and has resumed.
    var hasResumed = false
    /// The wall time since the last turn.
    var elapsed = Duration.zero
    /// The screens of the last minute, in case one of the `keys` exports them as a recording; nil
    /// if there are no keys.
    var recentScreens: RecentScreens?
    /// A notice that the main loop wants the model to show, such as that a recording has failed.
    var noticeText: String?

    /// True if nothing has happened, apart from the passing of time.
    var isEmpty: Bool { keys.isEmpty && size == nil && !hasResumed && noticeText == nil }
}
