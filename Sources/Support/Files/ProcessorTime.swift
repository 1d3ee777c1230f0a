import Platform

/// The time for which this program has run on a processor.
package enum ProcessorTime {
    package static var ofProcess: Duration { read(CLOCK_PROCESS_CPUTIME_ID) }
    /// The time of the calling thread.
    package static var ofThread: Duration { read(CLOCK_THREAD_CPUTIME_ID) }

    private static func read(_ clock: clockid_t) -> Duration {
        var time = timespec()
        unsafe clock_gettime(clock, &time)
        return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }
}
