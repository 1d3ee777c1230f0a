import Lessons

/// Runs work that may keep the model busy for long: the runs of a lesson, or the loading and
/// replaying of a protocol file. The user can leave meanwhile, or save the file again.
struct SlowWork: Sendable {
    /// Nil outside a `ModelThread`. The work then always runs to its end, on the caller's thread.
    private let interruption: Interruption?

    init(interruptedBy interruption: Interruption? = nil) { self.interruption = interruption }

    /// Returns the result of `work`. Throws `Interruption.Abandoned` if it takes long, and
    /// meanwhile the user leaves or saves one of the `files`.
    func run<Value: Sendable>(
        watching files: FileVersions, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        guard let interruption else { return try work(WorkBudget()) }
        return try interruption.run(unless: { files.areOutdated }, work)
    }

    /// Returns the result of `work` in the same way, watching the file of `lesson` if it has one.
    func run<Value: Sendable>(
        for lesson: Lesson, _ work: @escaping @Sendable (WorkBudget) throws -> Value
    ) throws -> Value {
        // A built-in lesson has no version. The name of any other lesson is its path.
        let isFromFile = lesson.version != nil
        let paths = isFromFile ? [lesson.name] : []
        return try run(watching: FileVersions(paths), work)
    }
}
