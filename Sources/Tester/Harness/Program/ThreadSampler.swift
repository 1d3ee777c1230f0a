import Engine

/// Finds the states of a node's threads from two samples of the kernel's view of them.
///
/// One sample shows the system call in which a thread is blocked, such as `read`. It takes two to
/// tell a thread that spins from one that has just woken up.
struct ThreadSampler {
    private typealias ThreadSample = SystemProcess.ThreadSample

    private let workers: [StackRequest.Worker]
    private let firstSamples: [[ThreadSample]]

    /// Takes the first sample.
    init(sampling workers: [StackRequest.Worker]) {
        self.workers = workers
        firstSamples = workers.map { $0.process.sampleThreads() }
    }

    /// Takes the second sample, and returns the states of the threads that a dump should list.
    func sampleAgain() -> [ThreadState] {
        var states: [ThreadState] = []
        for (worker, earlierThreads) in zip(workers, firstSamples) {
            // Go and the JVM print the states of their threads themselves, with their stacks.
            if worker.runtime == .go || worker.runtime == .java { continue }

            let programName = worker.process.name
            for thread in worker.process.sampleThreads() {
                let isMain = thread.id == worker.process.id
                // Skip the runtime's helpers: in JavaScript all threads but the main one, and in
                // .NET those with a name such as `.NET Finalizer`.
                let belongsToRuntime =
                    !isMain && (worker.runtime == .javaScript || thread.name.hasPrefix(".NET"))
                if belongsToRuntime { continue }

                let earlier = earlierThreads.first { $0.id == thread.id }
                guard var state = Self.state(of: thread, after: earlier) else { continue }
                state.name = name(of: thread, isMain: isMain, programName: programName)
                states.append(state)
            }
        }
        return states
    }

    /// Returns the name by which a dump shows `thread`; nil if the thread has no name of its own,
    /// but has inherited `programName`.
    private func name(of thread: ThreadSample, isMain: Bool, programName: String) -> String? {
        // Among several processes, 'main' would be ambiguous.
        if workers.count > 1 { return thread.name }
        if isMain { return "main" }
        return thread.name == programName ? nil : thread.name
    }

    /// Returns the state of `thread`; nil if it is blocked, but in no known system call. `earlier`
    /// is the same thread in the first sample; nil if the thread is new.
    private static func state(of thread: ThreadSample, after earlier: ThreadSample?) -> ThreadState?
    {
        let id = Int(thread.id)
        let isSteady = thread.blockCount == earlier?.blockCount
        guard thread.isRunnable else {
            return thread.systemCall.map { ThreadState(id: id, activity: $0, isSteady: isSteady) }
        }

        if let earlier, earlier.isRunnable, isSteady, thread.processorTime > earlier.processorTime {
            return ThreadState(id: id, activity: .spinning, isSteady: isSteady)
        }
        return ThreadState(id: id, activity: .running, isSteady: isSteady)
    }
}
