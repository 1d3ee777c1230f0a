/// The notice above the footer, and the time at which it goes away.
struct ShownNotice: Hashable {
    private var notice: Notice?
    /// Nil if there is no notice, or if it stays until the next key.
    private(set) var deadline: ContinuousClock.Instant?

    var text: String? { notice?.text }

    mutating func show(_ notice: Notice, at now: ContinuousClock.Instant) {
        self.notice = notice
        restartTimer(at: now)
    }

    mutating func restartTimer(at now: ContinuousClock.Instant) {
        deadline = notice?.duration.map { now + $0 }
    }

    mutating func clear() { self = ShownNotice() }

    /// Clears a notice whose time is over, and returns true if there was one.
    mutating func expire(at now: ContinuousClock.Instant) -> Bool {
        guard let deadline, now >= deadline else { return false }
        clear()
        return true
    }
}

/// A text for the user, with the time that it needs to be read.
struct Notice: Hashable {
    var text: String
    /// Nil to stay until the next key.
    let duration: Duration?

    init(_ text: String, for duration: Duration? = .seconds(3)) {
        self.text = text
        self.duration = duration
    }

    static func medium(_ text: String) -> Notice { Notice(text, for: .seconds(6)) }
    static func long(_ text: String) -> Notice { Notice(text, for: .seconds(12)) }
}
