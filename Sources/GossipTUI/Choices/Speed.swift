import Engine
import Formats
import Text

/// The playback speed: simulated time as a multiple of wall-clock time.
struct Speed: Hashable {
    /// The multiple times 1,000. At 250, a simulated second takes four seconds on the screen.
    let thousandths: Int

    /// The speeds that the keys step through, slowest first.
    static let all = [
        10, 20, 50, 100, 250, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
        200_000, 500_000, 1_000_000,
    ].map(Speed.init(thousandths:))

    /// The speed of the opening scenario: slow enough for the eye to follow one hop of 100 ms.
    static let opening = Speed(thousandths: 250)
    static let realTime = Speed(thousandths: 1_000)

    /// Returns the highest speed at which `span` of simulated time lasts at least six seconds on
    /// the screen, or else the slowest speed.
    static func slowMotion(of span: TimeSpan) -> Speed {
        all.last { span >= $0.simulatedSpan(of: .seconds(6)) } ?? all[0]
    }

    /// Returns the lowest speed at which `span` of simulated time plays within `wallTime`, or else
    /// the highest speed.
    static func slowest(playing span: TimeSpan, within wallTime: TimeSpan) -> Speed {
        all.first { $0.simulatedSpan(of: wallTime) >= span } ?? all[all.count - 1]
    }

    var isAtLeastRealTime: Bool { thousandths >= Self.realTime.thousandths }

    /// True if the eye can follow a value through any cluster: up to twice real time.
    var isWatchable: Bool { thousandths <= 2 * Self.realTime.thousandths }

    /// The simulated times that govern trails at this speed. A trail marks a message that was too
    /// quick to be seen in flight, because it took less than a frame.
    var trailTimes: TrailTimes {
        // By default there are 25 frames per second, but in slow motion there may be only 10.
        let frameOnScreen = TimeSpan.milliseconds(isAtLeastRealTime ? 40 : 100)
        // A trail outlasts the longest time between two full redraws.
        let trailOnScreen = TimeSpan.milliseconds(250)
        return TrailTimes(
            frame: simulatedSpan(of: frameOnScreen), life: simulatedSpan(of: trailOnScreen))
    }

    /// Returns the time at which a command given at `now` takes effect.
    ///
    /// The shell command that repeats a run lists these times, and round times keep it short. So
    /// `now` is rounded up, to a coarser unit at higher speeds, where the delay goes unnoticed.
    func commandTime(at now: Instant) -> Instant {
        let unnoticedDelay = simulatedSpan(of: .milliseconds(50))
        let unit: TimeSpan =
            if unnoticedDelay >= .milliseconds(100) {
                .milliseconds(100)
            } else if unnoticedDelay >= .milliseconds(10) {
                .milliseconds(10)
            } else {
                .milliseconds(1)
            }

        let unitCountRoundedUp = (now.microseconds + unit.microseconds - 1) / unit.microseconds
        return Instant(microseconds: unitCountRoundedUp * unit.microseconds)
    }

    /// Returns the time that passes in the cluster while `time` passes on the wall clock.
    func simulatedSpan(of time: TimeSpan) -> TimeSpan {
        .microseconds(time.microseconds * Int64(thousandths) / 1_000)
    }

    mutating func goFaster() { self = Self.all.first { $0.thousandths > thousandths } ?? self }

    mutating func goSlower() { self = Self.all.last { $0.thousandths < thousandths } ?? self }

    /// The multiple as shown: `x0.25`, `x1`, `x100`.
    var label: String { "x" + (Double(thousandths) / 1_000).compactText }
}

extension Speed {
    /// Creates the speed from a multiple of the wall clock's. It is rounded to thousandths.
    init(multiple: Double) { self.init(thousandths: Int((multiple * 1_000).rounded())) }

    init(text: String) throws { self.init(multiple: try OptionText.speed(text)) }
}
