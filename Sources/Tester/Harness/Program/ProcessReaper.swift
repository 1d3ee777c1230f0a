import CProcesses
import Platform

/// A helper process that kills the nodes' programs when the tester exits, even if it is killed.
///
/// Each node leads a process group, so that signals also reach a program that a shell script has
/// started. The reaper waits on a pipe from the tester. When the pipe closes, or on request, it
/// kills all those groups and, on Linux, every process with `mark` in its environment. A normal run
/// ends through the reaper too, so every test covers it.
///
/// The reaper itself is written in C, where it is called the *guard*, as in `guard_start`.
struct ProcessReaper: ~Copyable {
    private let process: pid_t
    /// Our end of the pipe to the reaper.
    private let pipe: Int32
    let mark: String

    /// Throws if the system does not allow another process.
    init(name: String) throws(ProgramFailure) {
        let mark: String = "GOSSIP_RUN=\(name)"
        var pipe: Int32 = -1
        let process: pid_t = unsafe guard_start(mark, &pipe)
        guard process > 0 else { throw ProgramFailure(code: errno) }
        self.process = process
        self.pipe = pipe
        self.mark = mark
    }

    /// Records that the program at `nodeIndex` now has this process group; 0 for none.
    func setGroup(_ group: pid_t, at nodeIndex: Int) { guard_tell(pipe, Int32(nodeIndex), group) }

    /// Has the reaper kill the programs and their descendants, and waits for the reaper to exit.
    deinit { guard_end(process, pipe) }
}
