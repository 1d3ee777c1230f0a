import TestSupport
import Testing

/// Programs that sleep for minutes, and must see them pass. On a busy machine, a wait may last a
/// little longer.
@Suite(
    .longTier,
    .enabled(if: TimedProgram.hasVirtualTime, TimedProgram.obstacle))
struct VirtualClockTests {
    /// The calls that each part of the program `waits` makes, with the seconds that they take.
    private static let waits: [String: [String: Double]] = [
        "sleeps": [
            "nanosleep": 100, "clock_nanosleep": 100, "clock_nanosleep until": 100,
            "clock_nanosleep until a date": 100, "sigtimedwait": 100,
        ],
        "files": [
            "poll": 100, "ppoll": 100, "select": 100, "pselect": 100, "epoll_wait": 100,
            "epoll_pwait": 100, "epoll_pwait2": 100, "select on a file": 100, "files ready": 0,
        ],
        "locks": [
            "futex": 100, "futex until": 100, "futex until a date": 100,
            "pthread_cond_timedwait": 100, "semtimedop": 100, "mq_timedreceive": 100,
        ],
        "timers": ["two ends of a timer": 200, "timer until a date": 100],
        "others": ["threads": 100, "a child": 100, "another program": 100],
        "interruptions": [
            "an interrupted nanosleep": 30, "its rest": 70, "a select with news": 30,
            "the rest of the select": 70, "epoll_wait with an ignored signal": 100,
        ],
    ]

    @Test(arguments: waits.keys.sorted(), [false, true])
    func eachWaitTakesItsTime(part: String, isStatic: Bool) throws {
        let program = try TimedProgram("waits", arguments: [part], isStatic: isStatic)
        #expect(program.obstacle == nil)
        for (call, seconds) in try #require(Self.waits[part]) {
            // Some systems have no queues of messages, for instance.
            guard let number = program.numbers[call] else { continue }
            #expect(abs(number - seconds) < 3, "\(call)")
        }
        #expect(program.numbers.count > 1)
    }

    /// The kernel never sees some of these, as they are so short.
    @Test func shortSleepsTakeTheirTime() throws {
        let program = try TimedProgram("waits", arguments: ["sleeps", "50"])
        for (call, seconds) in program.numbers { #expect(0.0499..<0.5 ~= seconds, "\(call)") }
        #expect(program.numbers.count == 5)
    }

    /// The kernel would end these waits ten times too early. Timers start a little before the clock
    /// of the program is read.
    @Test(arguments: ["sleeps", "files", "locks", "timers"])
    func timeCanBeHeldBack(part: String) throws {
        let program = try TimedProgram("waits", arguments: [part, "50"], speeds: [100])
        #expect(program.obstacle == nil)
        let waits = program.numbers.filter { $0.key != "files ready" }
        for (call, seconds) in waits { #expect(0.045..<0.5 ~= seconds, "\(call)") }
        #expect(program.lead < -0.3 * Double(waits.count))
    }

    /// The results of the parts of the program `traps`.
    private static let traps: [String: [String: Double]] = [
        "endless": [
            "ready after a limit of 150000": 1, "ready after a limit of -1": 1, "both": 200,
        ],
        "plain": ["half a register": 100, "the rest of ppoll": 0],
        "crowd": ["failures": 0],
    ]

    @Test(arguments: traps.keys.sorted())
    func noWaitEndsForTheWrongReason(part: String) throws {
        let program = try TimedProgram("traps", arguments: [part])
        let expected = try #require(Self.traps[part])
        #expect(program.numbers.keys.sorted() == expected.keys.sorted())
        for (result, number) in program.numbers {
            #expect(abs(number - (expected[result] ?? .nan)) < 0.9, "\(result)")
        }
    }

    /// The waits of each part of the program `descriptors`.
    private static let descriptors = [
        "closed": ["close", "close_range", "dup2", "dup3", "exec", "the last copy"],
        "copied": ["a copy", "in a child", "set by a child that has ended"],
        "locks": ["fcntl", "flock"], "pipes": ["beside open", "read"], "profiler": ["sleep"],
    ]

    @Test(arguments: descriptors.keys.sorted())
    func timersLocksAndNamedPipesTakeVirtualTime(part: String) throws {
        let program = try TimedProgram("descriptors", arguments: [part])
        #expect(program.obstacle == nil)
        #expect(program.numbers.keys.sorted() == Self.descriptors[part])
        for (wait, seconds) in program.numbers { #expect(abs(seconds - 100) < 3, "\(wait)") }
        #expect(program.lead > 90 * Double(program.numbers.count))
    }

    @Test func timeDoesNotJumpPastTheExitOfAChild() throws {
        let program = try TimedProgram("descriptors", arguments: ["exits"], step: 5_000_000)
        #expect(program.numbers == ["late": 0], "time has jumped by \(program.lead) s in all")
    }

    /// On arm64, the kernel would resume these waits with their old time-outs.
    @Test(arguments: ["sleeps", "locks"])
    func noWaitIsShorterAfterAPause(part: String) throws {
        let speeds = [1_000, 1_000] + Array(repeating: 0, count: 30)
        let program = try TimedProgram("waits", arguments: [part, "250"], speeds: speeds)
        #expect(program.numbers.count > 3)
        for (call, seconds) in program.numbers { #expect(seconds > 0.24, "\(call)") }
    }

    /// A program outside may be about to open the other end of a named pipe.
    @Test func timeDoesNotJumpWhileAProgramWaitsForAFile() throws {
        #expect(try TimedProgram("traps", arguments: ["file"]).lead < 0.1)
    }

    @Test(arguments: ["sleeps", "files", "locks", "timers"])
    func noWaitIsShorterWhenTheSpeedChanges(part: String) throws {
        let program = try TimedProgram(
            "waits", arguments: [part, "200"], speeds: [0, 300, nil, 2_000, 0, nil])
        #expect(program.obstacle == nil)
        for (call, seconds) in program.numbers where call != "files ready" {
            #expect(0.18..<1 ~= seconds, "\(call)")
        }
    }

    @Test(arguments: [false, true])
    func allClocksJumpTogether(isStatic: Bool) throws {
        let program = try TimedProgram("clocks", isStatic: isStatic)
        #expect(program.lead > 900)
        for (clock, seconds) in program.numbers {
            let expected = clock.hasSuffix("CPUTIME_ID") ? 0.0 : 1_000
            #expect(abs(seconds - expected) < 3, "\(clock)")
        }
        #expect(program.numbers.count > 12)
    }

    /// With these, the clock falls back to real time, and stays correct.
    @Test(arguments: [
        ("alarm", "a timer that sends a signal"), ("connection", "over a socket"),
        ("absolute-signal", "a timer that sends a signal"), ("absolute-file", "over a socket"),
        ("socket-time-out", "(SO_RCVTIMEO or SO_SNDTIMEO)"),
    ])
    func someProgramsNeedRealTime(part: String, reason: String) throws {
        let program = try TimedProgram("obstacles", arguments: [part])
        #expect(program.obstacle?.hasSuffix(reason) == true)
        #expect(program.numbers["before"].map { abs($0 - 100) < 3 } == true)
        #expect(program.numbers["after"].map { 1..<4 ~= $0 } == true)
        #expect(program.lead < 101)
    }
}
