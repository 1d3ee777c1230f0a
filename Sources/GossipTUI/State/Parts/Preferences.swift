import Drawing
import Engine

/// The user's preferences. They are independent of the run, and persist when the run is replaced or
/// restored.
struct Preferences: Hashable {
    var keys = KeyMap.standard
    var glyphs: GlyphSet
    var theme = Theme.terminal
    /// True if the dashboard gets mouse events. Otherwise the terminal does, so that text can be
    /// copied.
    var usesMouse = true
    /// True if a run's outcome is in large letters wherever they fit.
    var isForProjector = false
    /// The challenge that `--challenge` names; nil for none.
    @Indirect var challenge: BroadcastChallenge?
    /// True if the dashboard may choose the speed, because the user has not.
    var hasAutomaticSpeed = false
    var latencyScale = LatencyScale.linear
    /// The measure of the histogram; nil until the user chooses one.
    var latencyMeasure: LatencyMeasure?
    var stepUnit = StepUnit.wave
    /// The steps of the tour that need no hint any more.
    var seenSteps: Set<TourStep> = []
    @Indirect var catalog = LessonCatalog()
    /// The speed of all chapters; nil to use each chapter's own.
    var lessonSpeed: Speed?
    /// True if all chapters open with the spread.
    var opensChaptersWithSpread = false
}

/// The size and the capabilities of the terminal.
struct Display: Hashable {
    var columns: Int
    var rows: Int
    /// True if the terminal can show more than ASCII.
    var hasUnicode: Bool
    var hasColor = true
    /// True if the terminal has colours, but too few for the scale of arrival times.
    var hasFewColors = false
}
