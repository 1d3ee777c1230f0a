import CProtocolKit
import Files
import JSON
import Platform
import Synchronization
import SystemPackage
import Text

/// A child process in which Python runs a protocol file. It answers one request at a time.
///
/// The process starts with a short launcher script, `Kit/launch.py`, which writes a zero byte when
/// it is ready. It then receives the *kit*, the Python package `gossip_lab`, which serves requests.
///
/// The kit is embedded in this program, so that nothing has to be installed, and the two always
/// match. (`pip` also installs a copy of the kit, but only for editors and unit tests.)
///
/// The functions named `kit_…` are written in C, in the folder `Kit`. They see to it that the
/// process ends with this program, even if the program is killed.
struct PythonProcess: Sendable {
    /// The seconds to wait for a reply. If a handler hangs, a watchdog within the process usually
    /// reports that much sooner.
    private static let timeout: Int32 = 40
    /// Keeps starts from overlapping, which `kit_process_start` forbids.
    private static let startLock = Mutex(())
    private static let requirement = "a protocol file needs Python 3.9 or newer"

    private let process: kit_process
    private var buffer = [UInt8](repeating: 0, count: 1 << 16)

    // MARK: Starting

    /// Starts the Python of the active environment, or of the virtual environment that contains
    /// this program, or else the one in `PATH`.
    ///
    /// Throws an `InputFailure` if there is none that can run the kit.
    init() throws(InputFailure) {
        let started = try Self.startFirst(of: Self.pythonCandidates)
        process = started.process
        try awaitLauncher(of: started.python)
        send(Self.kit)
    }

    /// The commands that may start Python, in the order of preference.
    private static var pythonCandidates: [String] {
        var candidates: [String] = []
        for variable in ["VIRTUAL_ENV", "CONDA_PREFIX"] {
            guard let folder = unsafe getenv(variable) else { continue }
            candidates.append(unsafe String(cString: folder) + "/bin/python3")
        }

        let programFolder = (CommandLine.arguments.first ?? "").pathParts.folder
        let isProgramInVirtualEnvironment =
            !programFolder.isEmpty && LineFile.exists(at: programFolder + "../pyvenv.cfg")
        if isProgramInVirtualEnvironment { candidates.append(programFolder + "python3") }

        return candidates + ["python3", "python"]
    }

    private static func startFirst(of candidates: [String]) throws(InputFailure)
        -> (process: kit_process, python: String)
    {
        // The latest error of a candidate, other than that it does not exist.
        var obstacle: Errno?
        for python in candidates {
            var process = kit_process()
            let status = startLock.withLock { _ in
                unsafe kit_process_start(python, timeout, &process)
            }
            if status == 0 { return (process, python) }

            let isMissing = status == ENOENT || status == ENOTDIR
            if !isMissing { obstacle = Errno(rawValue: status) }
        }

        if let obstacle { throw InputFailure("Python cannot be started: \(obstacle)") }
        throw InputFailure("\(requirement), and PATH has no python3: install it, or add its folder")
    }

    /// Waits for the launcher's zero byte. If it does not come, the process is ended, and its
    /// output is quoted as the reason, such as `it has version 3.8.10`.
    private mutating func awaitLauncher(of python: String) throws(InputFailure) {
        let maxReasonLength = 300

        var output: [UInt8] = []
        while !output.contains(0) {
            // Give up after a buffer's worth of other output, or if the output ends or stalls.
            guard output.count < buffer.count, case .success(let count) = read(), count > 0 else {
                end()
                let text = String(decoding: output, as: UTF8.self).trimmed.onOneLine
                let reason = text.prefix(maxReasonLength)
                throw InputFailure("\(Self.requirement), and \(python) does not start: \(reason)")
            }
            output += buffer[..<count]
        }
    }

    /// The names and texts of the kit's modules, as a line of JSON: `[[name, text], …]`.
    private static let kit: [UInt8] = {
        let modules = (0..<kit_module_count()).map { index -> JSONValue in
            let name = unsafe String(cString: kit_module_name(index))
            let text = unsafe String(cString: kit_module_text(index))
            return [.string(name), .string(text)]
        }
        var line: [UInt8] = []
        JSONValue.array(modules).write(into: &line)
        return line + [UInt8(ascii: "\n")]
    }()

    // MARK: Requests

    /// Sends `frames`, which are encoded requests, and returns the reply to the last. The others
    /// must be of kinds that get no reply.
    ///
    /// Throws an `InputFailure`, and ends the process, if there is no reply.
    mutating func exchange(_ frames: [UInt8]) throws(InputFailure) -> PythonReply {
        // Read even if sending fails: a process that has failed may still have left its reply.
        send(frames)

        var received: [UInt8] = []
        while true {
            switch read() {
            case .success(let count) where count > 0: received += buffer[..<count]
            case .failure(.wouldBlock):
                end()
                throw InputFailure("the code has not returned after \(Self.timeout) s")
            default:
                // The output has ended, or cannot be read.
                let signal = kit_process_end(process)
                let cause = signal == 0 ? "" : " with signal \(signal)"
                throw InputFailure("Python has ended\(cause) without an answer")
            }
            if let completeReply = PythonReply(received) { return completeReply }
        }
    }

    private func send(_ bytes: [UInt8]) {
        unsafe kit_process_send(process, bytes, bytes.count)
    }

    /// Waits for output, and reads it into `buffer`. Returns the number of bytes, which is 0 at the
    /// end of the output, or `.wouldBlock` after the `timeout`.
    private mutating func read() -> Result<Int, Errno> {
        guard kit_process_await_reply(process) else { return .failure(.wouldBlock) }
        while true {
            do {
                return .success(try FileDescriptor(rawValue: process.replies).read(into: &buffer))
            } catch {
                if error != .interrupted { return .failure(error) }
            }
        }
    }

    /// Ends the process. Call this at most once.
    func end() { kit_process_end(process) }
}
