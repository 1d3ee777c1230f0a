package import CProgramTime

/// Virtual time, shared by the programs under test and the thread that starts and traces them.
///
/// It passes as usual while any program is running, and skips to the next wake-up when all sleep.
/// The programs' clocks, sleeps and time-outs stay consistent, by means of ptrace, a seccomp filter
/// and a vDSO patch; see `docs/development/tester.md`.
///
/// Time can also be *held back*: with `setSpeed`, it slows down or stops while all programs sleep.
///
/// Only the thread that created the clock may use it, and the programs must exit before it is
/// deinitialized.
///
/// This is the only type of the module `VirtualTime`, and wraps the C code in `CProgramTime`.
/// That code reports times in nanoseconds. `LocalMachine` starts programs with the clock's
/// `handle`, waits for their output with `wait`, and reads the time from `microseconds`. Read
/// `calls.c` next.
@safe package final class VirtualClock {
    /// The handle to pass to the C function `program_start`, which starts a program on this clock.
    @unsafe package let handle: OpaquePointer

    /// The reason why this system does not support virtual time; nil if it does.
    package static var systemObstacle: String? {
        unsafe program_time_probe().map { unsafe String(cString: $0) }
    }

    /// Creates a clock without programs; nil if there is a `systemObstacle`.
    package init?() {
        guard let handle = unsafe program_time_create() else { return nil }
        unsafe self.handle = handle
    }

    deinit { unsafe program_time_free(handle) }

    /// The number of microseconds since an arbitrary moment.
    package var microseconds: Int64 { unsafe program_time_moment(handle) / 1_000 }

    /// The lead of virtual over real time, in microseconds; negative if more time was held back
    /// than skipped.
    package var skippedMicroseconds: Int64 { unsafe program_time_skipped(handle) / 1_000 }

    /// Sets the speed of virtual time while all programs sleep, in thousandths of real time: 0
    /// pauses, and nil skips idle time.
    ///
    /// If the clock will ever be slowed down, call this before the first program starts.
    package func setSpeed(thousandths: Int?) {
        let skipsIdleTime: Int64 = -1
        unsafe program_time_set_speed(handle, thousandths.map { Int64($0) } ?? skipsIdleTime)
    }

    /// Lets the programs react to input or a signal while time is held back. Must be called before
    /// sending either.
    package func release() { unsafe program_time_release(handle) }

    /// Prepares *stalls*, which hold up a program's threads to provoke data races. Their lengths
    /// and places are drawn from `seed`. Must be called before the first program starts.
    package func allowStalls(seed: UInt64) { unsafe program_time_allow_stalls(handle, seed) }

    /// Turns random thread stalls on or off. Has no effect without `allowStalls`.
    package func setStalling(_ isOn: Bool) { unsafe program_time_set_stalling(handle, isOn) }

    /// Returns the longest time that a program waited for a CPU since the previous call.
    package func takeLatenessInMicroseconds() -> Int64 {
        unsafe program_time_take_lateness(handle) / 1_000
    }

    /// The reason for falling back to real time; nil while time is virtual.
    package var obstacle: String? {
        unsafe program_time_obstacle(handle).map { unsafe String(cString: $0) }
    }

    /// The first thing that a program asked for and did not get because it is traced; nil if none.
    package var tracingRefusal: String? {
        unsafe program_time_refusal(handle).map { unsafe String(cString: $0) }
    }

    /// Runs the programs until a stream is ready, for at most `microseconds` of virtual time.
    /// Returns true if a stream is ready.
    package func wait(for streams: inout [pollfd], atMost microseconds: Int64) -> Bool {
        unsafe program_time_wait(handle, &streams, nfds_t(streams.count), microseconds) > 0
    }

    /// Returns a program's status as from `waitpid`; nil if it is still running. Blocks until it
    /// exits if `waits` is true.
    package func status(of process: pid_t, waits: Bool) -> Int32? {
        var status: Int32 = 0
        return unsafe program_time_end(handle, process, waits, &status) ? status : nil
    }
}
