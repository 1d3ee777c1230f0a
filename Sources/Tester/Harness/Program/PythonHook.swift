import CProcesses
import Platform

/// A module that makes Python print the stacks of its threads and asyncio tasks on SIGQUIT.
///
/// `faulthandler` is not enough: it does not know about tasks, so a stuck asyncio node shows only
/// an idle event loop. Python imports the module at its start as `sitecustomize`, from a ZIP
/// archive in memory that `PYTHONPATH` names. The module takes the archive off `sys.path` again,
/// and imports the `sitecustomize` that it hides. Python does not load it with the options `-E`,
/// `-I` or `-S`.
enum PythonHook {
    /// The environment variable that loads the module; nil on systems without in-memory files.
    static let environmentEntry: String? = {
        let bytes = archive(of: Array(source.utf8), named: Array("sitecustomize.py".utf8))
        let file = unsafe create_memory_file(bytes, bytes.count)
        guard file >= 0 else { return nil }
        let inherited = unsafe getenv("PYTHONPATH").map { unsafe String(cString: $0) } ?? ""
        return "PYTHONPATH=/proc/\(getpid())/fd/\(file)"
            + (inherited.isEmpty ? "" : ":\(inherited)")
    }()

    /// Returns the line with which a process ends its stacks.
    static func endMarker(of process: pid_t) -> String { "End of Python process \(process)." }

    /// The module's source. It avoids import statements, which tools would take for Swift imports.
    private static let source = #"""
        _signal, os, sys = map(__import__, ["_signal", "os", "sys"])

        def print_stacks(number, interrupted):
            gc, linecache = map(__import__, ["gc", "linecache"])
            lines = []
            def add(title, frames):
                lines.append("Python %s (most recent call first):" % title)
                for frame in frames[:100]:
                    path, line = frame.f_code.co_filename, frame.f_lineno or 0
                    lines.append('  File "%s", line %d, in %s' % (path, line, frame.f_code.co_name))
                    lines.append("    " + linecache.getline(path, line).strip())
            threads = sys.modules["threading"].enumerate() if "threading" in sys.modules else []
            ids = {thread.ident: getattr(thread, "native_id", 0) for thread in threads}
            for ident, frame in sys._current_frames().items():
                if frame is sys._getframe():
                    frame, ids[ident] = interrupted, os.getpid()
                frames = []
                while frame:
                    frames.append(frame)
                    frame = frame.f_back
                add("thread %s" % ids.get(ident), frames)
            Task = getattr(sys.modules.get("asyncio"), "Task", None)
            for task in gc.get_objects() if Task else []:
                if issubclass(type(task), Task) and not task.done():
                    frames, call = [], task._coro
                    while getattr(call, "cr_frame", None) and not call.cr_running:
                        frames.insert(0, call.cr_frame)
                        call = call.cr_await
                    add("task", frames)
            lines.append("End of Python process %d.\n" % os.getpid())
            os.write(2, "\n".join(lines).encode("utf-8", "replace"))

        try:
            _signal.signal(_signal.SIGQUIT, print_stacks)
        except ValueError:
            pass
        sys.path[:] = [path for path in sys.path if path != os.path.dirname(__file__)]
        this = sys.modules.pop("sitecustomize")
        try:
            __import__("sitecustomize")
        except ImportError as error:
            if error.name != "sitecustomize":
                raise
        finally:
            sys.modules.setdefault("sitecustomize", this)

        """#

    /// Returns a ZIP archive with one uncompressed file.
    private static func archive(of content: [UInt8], named name: [UInt8]) -> [UInt8] {
        func field(_ value: Int, _ length: Int) -> [UInt8] {
            (0..<length).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
        }
        var checksum = UInt32.max
        for byte in content {
            checksum ^= UInt32(byte)
            for _ in 0..<8 { checksum = (checksum >> 1) ^ ((checksum & 1) * 0xEDB8_8320) }
        }
        // Version 1.0, no flags, no compression, and midnight on 1 January 1980.
        let description = [
            field(10, 8), field(0x21, 2), field(Int(~checksum), 4), field(content.count, 4),
            field(content.count, 4), field(name.count, 4),
        ].flatMap(\.self)
        let file = [field(0x0403_4B50, 4), description, name, content].flatMap(\.self)
        let directory = [field(0x0201_4B50, 4), field(10, 2), description, field(0, 14), name]
            .flatMap(\.self)
        let end = [
            field(0x0605_4B50, 8), field(1, 2), field(1, 2), field(directory.count, 4),
            field(file.count, 6),
        ].flatMap(\.self)
        return file + directory + end
    }
}
