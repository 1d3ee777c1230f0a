import CProtocolKit
import Files
import JSON
import Platform
import Synchronization
import SystemPackage
import Text

/// A Python process with the embedded kit, which answers one request at a time.
///
/// The kit is embedded so that nothing has to be installed, and its version always matches the
/// program's. The wheel's copy is only for editors and unit tests. The process ends with the
/// program, even if the program is killed.
struct PythonProcess: Sendable {
    /// The seconds to wait for a reply. The process's own watchdog usually answers much sooner.
    private static let timeout: Int32 = 40
    private static let startLock = Mutex(())

    private let process: kit_process
    private var buffer = [UInt8](repeating: 0, count: 1 << 16)

    /// The Python of the virtual environment through which the program was started, if any.
    private static var ownEnvironment: [String] {
        let folder = (CommandLine.arguments.first ?? "").pathParts.folder
        return !folder.isEmpty && LineFile.exists(at: folder + "../pyvenv.cfg")
            ? [folder + "python3"] : []
    }

    /// Starts the Python of the active environment, of the program's own, or else the one in
    /// `PATH`.
    ///
    /// Throws an `InputFailure` if there is none that can run the kit.
    init() throws(InputFailure) {
        let environments = ["VIRTUAL_ENV", "CONDA_PREFIX"].compactMap { (name: String) in
            unsafe getenv(name).map { unsafe String(cString: $0) + "/bin/python3" }
        }
        var started = kit_process()
        var obstacle: Errno?
        let python = (environments + Self.ownEnvironment + ["python3", "python"]).first { python in
            let status = Self.startLock.withLock { _ in
                unsafe kit_process_start(python, Self.timeout, &started)
            }
            if ![0, ENOENT, ENOTDIR].contains(status) { obstacle = Errno(rawValue: status) }
            return status == 0
        }
        let need = "a protocol file needs Python 3.9 or newer"
        guard let python else {
            if let obstacle { throw InputFailure("Python cannot be started: \(obstacle)") }
            throw InputFailure("\(need), and PATH has no python3: install it, or add its folder")
        }
        process = started
        var greeting: [UInt8] = []
        while !greeting.contains(0) {
            guard greeting.count < buffer.count, case .success(let count) = read(), count > 0 else {
                end()
                let reason = String(decoding: greeting, as: UTF8.self).trimmed.onOneLine
                throw InputFailure("\(need), and \(python) does not start: \(reason.prefix(300))")
            }
            greeting += buffer[..<count]
        }
        send(Self.kit)
    }

    /// The names and texts of the kit's modules, as a line of JSON.
    private static let kit: [UInt8] = {
        let modules = (0..<kit_module_count()).map { index -> JSONValue in
            let name = unsafe String(cString: kit_module_name(index))
            return [.string(name), .string(unsafe String(cString: kit_module_text(index)))]
        }
        var line: [UInt8] = []
        JSONValue.array(modules).write(into: &line)
        return line + [0x0A]
    }()

    /// Sends frames, of which only the last has a reply, and returns that.
    ///
    /// Throws an `InputFailure`, and ends the process, if there is no reply.
    mutating func exchange(_ frames: [UInt8]) throws(InputFailure) -> PythonReply {
        // A process that has failed may still have left its reply.
        send(frames)
        var frame: [UInt8] = []
        while true {
            switch read() {
            case .success(let count) where count > 0: frame += buffer[..<count]
            case .failure(.wouldBlock):
                end()
                throw InputFailure("the code has not returned after \(Self.timeout) s")
            default: throw lost()
            }
            if let reply = PythonReply(frame) { return reply }
        }
    }

    private func send(_ bytes: [UInt8]) {
        unsafe kit_process_send(process, bytes, bytes.count)
    }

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

    private func lost() -> InputFailure {
        let signal = kit_process_end(process)
        return InputFailure(
            "Python has ended\(signal == 0 ? "" : " with signal \(signal)") without an answer")
    }

    /// Ends the process. Call this at most once.
    func end() { kit_process_end(process) }
}
