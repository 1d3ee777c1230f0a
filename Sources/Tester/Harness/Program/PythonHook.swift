import CProcesses
import Platform

/// A module that makes Python print the stacks of its threads and asyncio tasks on SIGQUIT.
///
/// The tester uses it to show where a node written in Python is stuck.
///
/// Python's own `faulthandler` is not enough: it does not know about tasks, so a stuck asyncio
/// node shows only an idle event loop.
///
/// At its start, Python imports any module called `sitecustomize`. Our module has that name, and
/// lies in a ZIP archive in memory that `PYTHONPATH` names. It is not loaded if Python has the
/// option `-E`, `-I` or `-S`.
enum PythonHook {
    /// The environment variable that loads the module, such as `PYTHONPATH=/proc/4711/fd/5`; nil on
    /// systems without in-memory files.
    static let environmentEntry: String? = {
        let archive = ZIPArchive.bytes(
            of: Array(source.utf8), named: Array("sitecustomize.py".utf8))
        let descriptor = unsafe create_memory_file(archive, archive.count)
        guard descriptor >= 0 else { return nil }

        // Other processes can open our descriptor by its path in `/proc`. The user's own
        // `PYTHONPATH` follows the archive.
        let entry = "PYTHONPATH=/proc/\(getpid())/fd/\(descriptor)"
        let inherited = unsafe getenv("PYTHONPATH").map { unsafe String(cString: $0) } ?? ""
        return inherited.isEmpty ? entry : "\(entry):\(inherited)"
    }()

    /// Returns the line that the module prints after the last stack of `process`.
    static func endMarker(of process: pid_t) -> String { "End of Python process \(process)." }

    /// The module's source. It calls `__import__`, because tools that scan this Swift file would
    /// take an import statement for a Swift import.
    ///
    /// `print_stacks` is the signal handler. It writes to standard error:
    ///
    /// 1. The stack of each thread, under the kernel's ID of the thread, which `ids` holds. The
    ///    handler runs on the main thread (`frame is sys._getframe()`), so that stack is printed
    ///    from the frame that the signal `interrupted`. The main thread has the ID of the process.
    /// 2. The stack of each unfinished task, which is the chain of coroutines that it awaits. The
    ///    tasks are found among the objects of the garbage collector.
    /// 3. The `endMarker(of:)`.
    ///
    /// The lines below `print_stacks` run when the module is imported:
    ///
    /// 1. Install the handler. Outside the main thread, Python refuses with a `ValueError`, and the
    ///    program runs without the handler.
    /// 2. Import the user's own `sitecustomize`, which this module would hide. For that, first take
    ///    the archive off `sys.path`, and this module out of `sys.modules`.
    /// 3. If the user has no such module, put this one back into `sys.modules`.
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
}
