import CProcesses
import Platform

/// A module that makes Python print the stacks of its threads and asyncio tasks on SIGQUIT.
///
/// `faulthandler` is not enough: it does not know about tasks, so a stuck asyncio node shows only
/// an idle event loop. Python imports the module at its start as `sitecustomize`, from a ZIP
/// archive in memory that `PYTHONPATH` names. The options `-E`, `-I` and `-S` prevent that.
enum PythonHook {
    /// The environment variable that loads the module, such as `PYTHONPATH=/proc/4711/fd/5`; nil on
    /// systems without in-memory files.
    static let environmentEntry: String? = {
        let archive = ZIPArchive.bytes(
            of: Array(source.utf8), named: Array("sitecustomize.py".utf8))
        let descriptor = unsafe create_memory_file(archive, archive.count)
        guard descriptor >= 0 else { return nil }

        let entry = "PYTHONPATH=/proc/\(getpid())/fd/\(descriptor)"
        let inherited = unsafe getenv("PYTHONPATH").map { unsafe String(cString: $0) } ?? ""
        return inherited.isEmpty ? entry : "\(entry):\(inherited)"
    }()

    /// Returns the line with which a process ends its stacks.
    static func endMarker(of process: pid_t) -> String { "End of Python process \(process)." }

    /// The module's source. It calls `__import__`, because tools would take an import statement for
    /// a Swift import.
    ///
    /// `print_stacks` is the signal handler. It writes to standard error:
    ///
    /// 1. The stack of each thread. The handler itself runs on the main thread, whose stack
    ///    therefore begins at the `interrupted` frame, and whose ID is that of the process.
    /// 2. The stack of each unfinished task, which is the chain of coroutines that it awaits. The
    ///    tasks are found among the objects of the garbage collector.
    /// 3. The `endMarker(of:)`.
    ///
    /// The lines below that function run at the import:
    ///
    /// 1. They install the handler. Outside the main thread, that raises a `ValueError`.
    /// 2. They take the archive off `sys.path`, and this module out of `sys.modules`, so that they
    ///    can import any other `sitecustomize`, which this module would hide.
    /// 3. If there is no other, they put this module back into `sys.modules`.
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
