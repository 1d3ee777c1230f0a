import Engine

/// Measures whether the simulation keeps up with the chosen speed.
///
/// After each `window` of wall time, the meter compares the sums of its frames, updates
/// `actualSpeed`, and starts again.
struct SpeedMeter {
    private static let window = Duration.milliseconds(500)
    /// The share of the wanted progress that still counts as keeping up.
    private static let tolerance = 0.9

    // The sums over the present window: the wanted and the actual progress of the simulated time,
    // and the wall time that they took.
    private var wantedSum = TimeSpan.zero
    private var actualSum = TimeSpan.zero
    private var wallTime = Duration.zero

    /// The actual speed as a multiple of the wall clock's; nil if the simulation keeps up.
    private(set) var actualSpeed: Double?

    mutating func note(wanted: TimeSpan, got actual: TimeSpan, in elapsed: Duration) {
        wantedSum = wantedSum + wanted
        actualSum = actualSum + actual
        wallTime += elapsed
        guard wallTime >= Self.window else { return }

        let keepsUp = actualSum.inSeconds >= Self.tolerance * wantedSum.inSeconds
        let wallSeconds = wallTime / .seconds(1)
        actualSpeed = keepsUp ? nil : actualSum.inSeconds / wallSeconds

        wantedSum = .zero
        actualSum = .zero
        wallTime = .zero
    }
}
