/// The work and the notice that an action asks for, beyond its own changes to the state.
struct ActionResult: Hashable {
    /// The work for the model; nil if there is none.
    var effect: Effect?
    /// The response to the user, such as the reason for a refusal; nil for none.
    var notice: String?
    /// A clause after the notice, with a command that the user may want to type; nil for none.
    var advice: String?
    /// The keys that the notice offers.
    var offeredKeys: [KeyBinding] = []

    /// The whole response, to which the effect may add clauses.
    var response: Notice {
        var response = Notice(notice ?? "")
        response.advice = advice
        response.offeredKeys = offeredKeys
        return response
    }

    /// Appends `clause` to the notice of an action that has an effect, unless it is nil.
    mutating func add(_ clause: String?) {
        if let clause, effect != nil { notice? += "; \(clause)" }
    }

    static let done = ActionResult()

    static func notice(_ text: String) -> ActionResult { ActionResult(notice: text) }

    static func perform(_ effect: Effect?, notice: String? = nil) -> ActionResult {
        ActionResult(effect: effect, notice: notice)
    }
}
