import Engine

/// The operating system as a test sees it: a clock, and the programs that run as a cluster's nodes.
///
/// Programs are identified by node index. Only `start`, `wait`, `takeStacks` and
/// `reap(at:waits: true)` block. `LocalMachine` runs real processes; other machines simulate them.
///
/// Virtual time requires *tracing* the programs with ptrace. If a program gets in the way of
/// virtual time, the clock falls back to real time.
protocol Machine: AnyObject {
    // MARK: Time

    /// The time on a monotonic clock, since an arbitrary moment.
    var time: Instant { get }

    /// The idle time that virtual time has skipped so far.
    var skippedTime: TimeSpan { get }

    /// The reason for falling back from virtual to real time; nil if there was no fallback.
    var virtualTimeObstacle: String? { get }

    /// True if the programs are traced, which they still are after a fallback to real time.
    var isTraced: Bool { get }

    /// The first thing that a program could not do because it is traced; nil if there is none. For
    /// example, "… uses io_uring, which a traced program cannot".
    var tracingRefusal: String? { get }

    /// Sets the speed of virtual time while all programs sleep, in thousandths of real time: 0
    /// pauses, and nil skips idle time. Does nothing in real time.
    func setSpeed(thousandths: Int?)

    /// Prepares *stalls*, which hold a thread before or after a write to provoke data races. They
    /// are drawn from `seed`. Must be called before the first program starts. Does nothing unless
    /// programs are traced.
    func allowStalls(seed: UInt64)

    /// Turns random thread stalls on or off. Has no effect without `allowStalls`.
    func setStalling(_ isOn: Bool)

    // MARK: Inspection

    /// The processor time that the calling thread has used, if the tester is not optimized; nil if
    /// it is.
    var unoptimizedProcessorTime: TimeSpan? { get }

    /// Returns the longest known time that a program waited for a CPU since the previous call.
    func takeLongestCPUWait() -> TimeSpan

    /// Returns the longest total time that one of a program's threads has waited for a CPU; zero if
    /// unknown.
    func totalCPUWait(of nodeIndex: Int) -> TimeSpan

    /// Returns the same as `totalCPUWait`, but counts only threads that are *starved*: they are
    /// runnable now, and have waited over three times as long as they have run.
    func starvedCPUWait(of nodeIndex: Int) -> TimeSpan

    /// Collects stack dumps from running programs, appends them to their standard error, and kills
    /// the programs. Takes up to about a second. Returns nothing on systems without `/proc`.
    func takeStacks(of nodeIndices: [Int]) -> [Int: StackDump]

    // MARK: Programs

    /// Starts a program, replacing the node's exited program, if any.
    ///
    /// `command` is its path and arguments. Its standard error is appended to the file at
    /// `errorPath`.
    func start(_ command: [String], at nodeIndex: Int, errorPath: String) throws(ProgramFailure)

    /// Waits until a node in `readers` has output or one in `writers` can take input, for at most
    /// `limit`, and returns the `readers` that have output. While virtual time is slowed down, the
    /// wait may end earlier.
    func wait(forOutputOf readers: [Int], writableAt writers: [Int], atMost limit: TimeSpan)
        -> [Int]

    /// Reads output of a program into `buffer`. Returns the number of bytes: 0 at the end of the
    /// output, nil if there is nothing yet.
    func read(from nodeIndex: Int, into buffer: inout [UInt8]) -> Int?

    /// Writes as much of `line`, from `start`, as the pipe takes. Returns the number of bytes; nil
    /// if the program has closed its input.
    func write(_ line: [UInt8], from start: Int, to nodeIndex: Int) -> Int?

    func hasUnreadInput(_ nodeIndex: Int) -> Bool

    /// Sends a signal to a running program's process group.
    func send(_ signal: ProgramSignal, to nodeIndex: Int)

    /// Returns how a program terminated, and kills its remaining children; nil if it is still
    /// running. Blocks until it terminates if `waits` is true.
    func reap(at nodeIndex: Int, waits: Bool) -> Termination?
}

/// The defaults for a machine without virtual time.
extension Machine {
    var skippedTime: TimeSpan { .zero }
    var virtualTimeObstacle: String? { nil }
    var isTraced: Bool { false }
    var tracingRefusal: String? { nil }
    func setSpeed(thousandths: Int?) {}
    func allowStalls(seed: UInt64) {}
    func setStalling(_ isOn: Bool) {}
    var unoptimizedProcessorTime: TimeSpan? { nil }
    func takeLongestCPUWait() -> TimeSpan { .zero }
    func totalCPUWait(of nodeIndex: Int) -> TimeSpan { starvedCPUWait(of: nodeIndex) }
}

enum ProgramSignal {
    case kill
    case pause
    case resume
}
