/// The notice above the footer, and the time at which it goes away.
struct ShownNotice: Hashable {
    private var notice: Notice?
    /// The time at which the notice goes away; nil if no timer runs, because there is no notice,
    /// or because the notice stays until the user acts.
    private(set) var deadline: ContinuousClock.Instant?

    var text: String? { notice?.text }
    var paragraphs: [String] { notice?.paragraphs ?? [] }
    var offeredKeys: [KeyBinding] { notice?.offeredKeys ?? [] }

    /// Replaces the notice. An empty `notice` clears it.
    mutating func show(_ notice: Notice, at now: ContinuousClock.Instant) {
        self.notice = notice.text.isEmpty ? nil : notice
        restartTimer(at: now)
    }

    mutating func restartTimer(at now: ContinuousClock.Instant) {
        deadline = notice?.duration.map { now + $0 }
    }

    mutating func clear() { self = ShownNotice() }

    mutating func prolong(at now: ContinuousClock.Instant) {
        notice?.leastDuration = Notice.longDuration
        restartTimer(at: now)
    }

    /// Clears the notice, unless it has advice, which suggests a command. Such a notice loses its
    /// deadline instead, so that the command stays in sight while the user types it.
    mutating func keepOnlyAdvice() {
        let hasAdvice = notice?.advice != nil
        if hasAdvice { deadline = nil } else { clear() }
    }

    mutating func expire(at now: ContinuousClock.Instant) {
        if let deadline, now >= deadline { clear() }
    }
}

/// A short answer to an action of the user. The action supplies the first clause, and the code
/// that performs the action's effect may `add` further clauses.
///
///     none of these nodes is down; to restart the run, type :again
///     └───────── facts ─────────┘  └────────── advice ───────────┘
struct Notice: Hashable {
    fileprivate static let longDuration = Duration.seconds(12)
    /// The time that the user is given to read one character.
    private static let timePerCharacter = Duration.milliseconds(40)

    /// The clauses that say what has happened, separated by semicolons.
    private var facts: String
    /// The last clause, with a command that the user may want to type; nil for none.
    var advice: String?
    /// The shortest time on the screen; nil to stay until the next key.
    fileprivate var leastDuration: Duration?
    /// The keys that the text offers. They have this meaning only while it is shown.
    var offeredKeys: [KeyBinding] = []

    /// Creates a notice that stays for at least `duration`, or until the next key if that is nil.
    init(_ text: String, for duration: Duration? = .seconds(3)) {
        facts = text
        leastDuration = duration
    }

    static func medium(_ text: String) -> Notice { Notice(text, for: .seconds(6)) }
    static func long(_ text: String) -> Notice { Notice(text, for: longDuration) }

    var paragraphs: [String] { advice.map { ["\(facts);", $0] } ?? [facts] }
    var text: String { paragraphs.joined(separator: " ") }

    /// The time on the screen; nil to stay until the next key. It grows with the text, up to
    /// `longDuration`. A notice with advice gets all of that time.
    var duration: Duration? {
        guard let leastDuration else { return nil }
        let hasAdvice = advice != nil
        let readingTime = hasAdvice ? Self.longDuration : Self.timePerCharacter * facts.count
        return max(leastDuration, min(readingTime, Self.longDuration))
    }

    mutating func add(_ clause: String?) {
        if let clause { facts += facts.isEmpty ? clause : "; \(clause)" }
    }
}
