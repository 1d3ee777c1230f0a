/// The built-in puzzles whose rules have changed since a release.
///
/// A saved or submitted solution may meet only the earlier rule. The terminal interface and the
/// grading then say what has changed, so that the student can tell why the solution fails.
extension Lesson {
    /// Returns the chapter as version 0.7.0 had it, and the change in words; nil if its rules are
    /// the same.
    package func earlierRule(of chapter: Chapter) -> (chapter: Chapter, change: String)? {
        let isBuiltIn = path == nil
        guard isBuiltIn, name == "puzzles", chapter.name == "challenge-3e" else { return nil }

        var earlier = chapter
        earlier.puzzle?.seedCount = 1
        return (earlier, "the rule has changed from one seed in 0.7.0 to ten")
    }
}
