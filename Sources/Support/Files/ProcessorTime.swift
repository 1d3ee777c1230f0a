import Platform

/// The time for which this program has run on a processor.
package enum ProcessorTime {
    #if canImport(Darwin)
        private static let processClock = _CLOCK_PROCESS_CPUTIME_ID
        private static let threadClock = _CLOCK_THREAD_CPUTIME_ID
    #else
        private static let processClock = CLOCK_PROCESS_CPUTIME_ID
        private static let threadClock = CLOCK_THREAD_CPUTIME_ID
    #endif

    package static var ofProcess: Duration { read(processClock) }
    package static var ofThread: Duration { read(threadClock) }

    private static func read(_ clock: clockid_t) -> Duration {
        var time = timespec()
        unsafe clock_gettime(clock, &time)
        return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }
}
