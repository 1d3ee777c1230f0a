import Engine
import Formats
import Text

/// The playback speed: simulated time as a multiple of wall-clock time.
struct Speed: Hashable {
    /// The multiple times 1,000. At 250, a simulated second takes four seconds on the screen.
    let thousandths: Int

    /// All speeds, slowest first.
    static let all = [
        10, 20, 50, 100, 250, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
        200_000, 500_000, 1_000_000,
    ].map(Speed.init(thousandths:))

    /// Slow enough for the eye to follow one hop of 100 ms.
    static let opening = Speed(thousandths: 250)
    /// The wall clock's speed.
    static let real = Speed(thousandths: 1_000)

    /// Returns the highest speed at which something of this length takes at least six seconds.
    static func slowMotion(of span: TimeSpan) -> Speed {
        all.last { span >= .milliseconds(6 * Int64($0.thousandths)) } ?? all[0]
    }

    /// True if the speed is at least real time.
    var isReal: Bool { thousandths >= 1_000 }

    /// The times of trails at this speed. A trail marks a message that was too quick to be seen in
    /// flight, because it took less than a frame.
    ///
    /// A frame lasts 40 ms, but in slow motion the frame rate may drop from 25 to 10. A trail
    /// outlasts the longest time between two full redraws.
    var trailTimes: TrailTimes {
        TrailTimes(
            frame: clusterTime(of: .milliseconds(isReal ? 40 : 100)),
            life: clusterTime(of: .milliseconds(250)))
    }

    /// Returns the time at which a command given at `now` takes effect. It is rounded up to keep
    /// shared commands short, by too little to notice.
    func commandTime(at now: Instant) -> Instant {
        // Round up to 100 ms or 10 ms if that is at most 50 ms of wall time, or else to 1 ms.
        let maxDelayMicroseconds = 50 * Int64(thousandths)
        let step: Int64 = [100_000, 10_000].first { $0 <= maxDelayMicroseconds } ?? 1_000
        return Instant(microseconds: (now.microseconds + step - 1) / step * step)
    }

    /// True if the eye can follow a value.
    var isWatchable: Bool { thousandths <= 2_000 }

    /// Returns the time that passes in the cluster while `time` passes on the wall clock.
    func clusterTime(of time: TimeSpan) -> TimeSpan {
        .microseconds(time.microseconds * Int64(thousandths) / 1_000)
    }

    mutating func goFaster() { self = Self.all.first { $0.thousandths > thousandths } ?? self }

    mutating func goSlower() { self = Self.all.last { $0.thousandths < thousandths } ?? self }

    /// The multiple as shown: `x0.25`, `x1`, `x100`.
    var label: String { "x" + (Double(thousandths) / 1_000).plain }
}

extension Speed {
    /// Creates the speed from a multiple of the wall clock's. It is rounded to thousandths.
    init(multiple: Double) { self.init(thousandths: Int((multiple * 1_000).rounded())) }

    init(text: String) throws { self.init(multiple: try OptionText.speed(text)) }
}
