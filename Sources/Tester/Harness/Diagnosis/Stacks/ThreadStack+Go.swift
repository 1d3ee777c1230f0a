/// The parser for the stacks that a Go program prints on SIGQUIT.
///
/// A goroutine has a heading with its state, and then two lines for each call, the innermost first.
/// The second line begins with a tab:
///
/// ```
/// goroutine 35 [sync.Mutex.Lock, 2 minutes]:
/// sync.(*Mutex).Lock(...)
///     /usr/local/go/src/sync/mutex.go:46
/// main.(*server).add(0xc012100, {0xc012140, 0x2})
///     /home/me/node/main.go:31 +0x85
/// created by main.main in goroutine 1
///     /home/me/node/main.go:57 +0x4c5
/// ```
///
/// This goroutine waits for the mutex at `main.go:31`. A call belongs to the standard library, to a
/// *dependency* such as Maelstrom's library, or to the author's *own* code.
extension ThreadStack {
    /// Returns the goroutines in a dump, without those that are wholly in the standard library.
    static func goroutines(in lines: [Substring]) -> [ThreadStack] {
        let sections = sections(of: lines[...]) { line in
            line.hasPrefix("goroutine ") && line.hasSuffix("]:")
        }
        return sections.compactMap { Goroutine($0).stack }
    }
}

private struct Goroutine {
    typealias Activity = ThreadStack.Activity
    typealias Frame = ThreadStack.Frame

    /// The heading after its `[`, such as `sync.Mutex.Lock, 2 minutes]:`.
    private let state: Substring
    /// The calls on the stack, the innermost first.
    private let calls: [Frame]
    /// The `go` statement that started the goroutine; nil if it is not in the package `main`.
    private let creatorInMain: Frame?

    /// Reads the lines of one goroutine, of which the first is its heading.
    init(_ lines: [Substring]) {
        state = lines[0].drop { $0 != "[" }.dropFirst()

        var frames: [Frame] = []
        for (callLine, fileLine) in zip(lines, lines.dropFirst()) where fileLine.hasPrefix("\t") {
            frames.append(Self.frame(callLine: callLine, fileLine: fileLine))
        }
        calls = frames.filter { !$0.function.hasPrefix("created by ") }
        creatorInMain = frames.first { $0.function.hasPrefix("created by main.") }
    }

    /// Reads a pair of lines such as `main.f(0x2)` and `\t/home/me/node/main.go:31 +0x85`.
    private static func frame(callLine: Substring, fileLine: Substring) -> Frame {
        let hasArguments = callLine.hasSuffix(")")
        return Frame(
            function: hasArguments ? callLine.beforeLast("(") : callLine,
            path: fileLine.dropFirst().beforeLast(":"),
            lineNumber: fileLine.afterLast(":").prefix { $0 != " " })
    }

    // MARK: The stack

    /// The stack as a report shows it; nil if all its calls are in the standard library.
    ///
    /// The *shown function* is that of the innermost own call or, if there is none, of the
    /// innermost call in a dependency. The *library calls* are those inside it, and the outermost
    /// of them is the *callee*. For example, with the innermost call first:
    ///
    ///     call                       owner        role
    ///     runtime.selectgo           standard     library call
    ///     maelstrom.(*Node).SyncRPC  dependency   library call, and the callee
    ///     main.(*server).gossip      own          shown function
    ///     main.main                  own          shown as its caller
    var stack: ThreadStack? {
        let nonstandardCalls = calls.filter { !Self.isInStandardLibrary($0) }
        guard let innermostNonstandard = nonstandardCalls.first else { return stackWithoutCalls }

        let ownCalls = nonstandardCalls.filter { !Self.isInDependency($0) }
        let shownCalls = ownCalls.isEmpty ? [innermostNonstandard] : ownCalls
        let shownFunction = shownCalls[0].function

        // The library calls tell what the shown function is waiting for.
        let libraryCalls = calls.prefix { $0.function != shownFunction }
        let activity = activity(in: libraryCalls)

        // Name the callee if the activity says no more than "wait", or if own code has called a
        // dependency for something other than input.
        let hasCalledDependency = innermostNonstandard.function != shownFunction
        let isCalleeShown = activity == .waiting || (hasCalledDependency && activity != .read)
        let callee = isCalleeShown ? libraryCalls.last : nil

        return ThreadStack(
            threadNoun: "goroutine", activity: activity, locations: shownCalls.map(\.location),
            detail: callee.map { "in \($0.function.afterLast("/"))" })
    }

    /// The stack of a running goroutine that the package `main` has started, and whose calls Go
    /// could not print because it runs in another thread; nil for any other goroutine.
    private var stackWithoutCalls: ThreadStack? {
        guard calls.isEmpty, activityByState == .running, let creatorInMain else { return nil }
        return ThreadStack(
            threadNoun: "goroutine", activity: .running, name: "from \(creatorInMain.location)")
    }

    // MARK: The activity

    /// The activities by the start of the state. `run` matches `running` and `runnable`.
    private static let states: [(prefix: String, activity: Activity)] = [
        ("sync.Mutex", .mutex), ("sync.RWMutex", .mutex), ("sync.WaitGroup", .waitGroup),
        ("chan send", .send), ("chan receive", .receive), ("select", .select), ("sleep", .sleep),
        ("run", .running), ("preempted", .running), ("syscall", .systemCall),
    ]

    /// The functions that are more informative than the state, especially before Go 1.24.
    private static let blockingFunctions: [(prefix: String, activity: Activity)] = [
        ("sync.(*Mutex).", .mutex), ("sync.(*RWMutex).", .mutex),
        ("sync.(*WaitGroup).Wait", .waitGroup),
        ("os.(*File).Read", .read), ("os.(*File).Write", .write),
    ]

    private var activityByState: Activity {
        Self.states.first { state.hasPrefix($0.prefix) }?.activity ?? .waiting
    }

    /// Returns the activity that the state shows or, if the state is as vague as `semacquire` or
    /// `syscall`, the activity of a known function among `libraryCalls`.
    private func activity(in libraryCalls: ArraySlice<Frame>) -> Activity {
        let byState = activityByState
        let isVague = byState == .waiting || byState == .systemCall
        guard isVague else { return byState }

        for (prefix, activity) in Self.blockingFunctions {
            let isCalled = libraryCalls.contains { $0.function.hasPrefix(prefix) }
            if isCalled { return activity }
        }
        return byState
    }

    // MARK: The owner of a call

    /// The first path components of the Go standard packages in which goroutines are found.
    private static let standardPackages: Set<Substring> = [
        "runtime", "internal", "sync", "syscall", "os", "io", "bufio", "time", "context", "log",
        "fmt", "encoding", "reflect", "sort", "slices", "maps", "strings", "strconv", "bytes",
        "math", "net", "container", "crypto", "errors", "iter", "unicode", "unique", "panic",
        "gogo",
    ]

    private static let dependencyPathParts = ["/pkg/mod/", "/vendor/", "@v", "/maelstrom/"]

    /// Returns true for a function such as `os.(*File).Read` or `internal/sync.(*Mutex).lockSlow`.
    private static func isInStandardLibrary(_ call: Frame) -> Bool {
        let firstComponent = call.function.prefix { $0 != "." && $0 != "/" }
        return standardPackages.contains(firstComponent)
    }

    private static func isInDependency(_ call: Frame) -> Bool {
        // The package `main` is the author's, even in a folder such as `/home/me/maelstrom/`.
        if call.function.hasPrefix("main.") { return false }
        return dependencyPathParts.contains { call.path.contains($0) }
    }
}
