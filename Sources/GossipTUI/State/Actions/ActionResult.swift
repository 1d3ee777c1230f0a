/// The work and the notice that an action asks for, beyond its own changes to the state.
///
/// A refused action has a notice with the reason, and no effect.
struct ActionResult: Hashable {
    var effect: Effect?
    var notice: String?
    /// A clause after the notice, with a command that the user may want to type; nil for none.
    var advice: String?
    /// The keys that the notice names, such as 0 in "0 heals". These bindings apply only while the
    /// notice is shown.
    var offeredKeys: [KeyBinding] = []

    /// The notice together with its advice and its keys. `DashboardModel` may append to it when it
    /// performs the effect.
    var fullNotice: Notice {
        var full = Notice(notice ?? "")
        full.advice = advice
        full.offeredKeys = offeredKeys
        return full
    }

    /// Appends `clause` to the notice, after a semicolon. A clause tells of a further consequence
    /// of the effect, such as "anti-entropy is now on", so a result without an effect ignores it.
    mutating func appendToNotice(_ clause: String?) {
        guard let clause, effect != nil, let text = notice else { return }
        notice = "\(text); \(clause)"
    }

    static let done = ActionResult()

    static func notice(_ text: String) -> ActionResult { ActionResult(notice: text) }

    static func perform(_ effect: Effect?, notice: String? = nil) -> ActionResult {
        ActionResult(effect: effect, notice: notice)
    }
}
