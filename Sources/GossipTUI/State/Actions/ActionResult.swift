/// The work and the notice that an action asks for, beyond its own changes to the state.
struct ActionResult: Hashable {
    /// The work for the model; nil if there is none.
    var effect: Effect?
    /// The response to the user, such as the reason for a refusal; nil for none.
    var notice: String?

    static let done = ActionResult()

    static func notice(_ text: String) -> ActionResult { ActionResult(notice: text) }

    static func perform(_ effect: Effect?, notice: String? = nil) -> ActionResult {
        ActionResult(effect: effect, notice: notice)
    }
}
