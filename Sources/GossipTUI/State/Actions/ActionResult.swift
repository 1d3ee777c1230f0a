/// The work and the notice that an action asks for, beyond its own changes to the state.
///
/// The *notice* is the line of text above the footer. A refused action has a notice with the
/// reason, and no effect.
struct ActionResult: Hashable {
    /// The work that is left to `DashboardModel`; nil if there is none.
    var effect: Effect?
    /// The response to the user, such as the reason for a refusal; nil for none.
    var notice: String?
    /// A clause after the notice, with a command that the user may want to type; nil for none.
    var advice: String?
    /// The keys that the notice offers. They have this meaning only while it is shown.
    var offeredKeys: [KeyBinding] = []

    /// The whole response, to which the effect may add clauses.
    var response: Notice {
        var response = Notice(notice ?? "")
        response.advice = advice
        response.offeredKeys = offeredKeys
        return response
    }

    /// Appends `clause` to the notice. Does nothing unless there are a clause, an effect and a
    /// notice.
    mutating func add(_ clause: String?) {
        if let clause, effect != nil { notice? += "; \(clause)" }
    }

    /// The result of an action that needs neither an effect nor a notice.
    static let done = ActionResult()

    static func notice(_ text: String) -> ActionResult { ActionResult(notice: text) }

    static func perform(_ effect: Effect?, notice: String? = nil) -> ActionResult {
        ActionResult(effect: effect, notice: notice)
    }
}
