"""The argument of `python -c`: imports the embedded kit from a pipe, and starts its worker.

Requests come on standard input, and replies go to standard output.
Descriptor 3 closes when the simulator ends.
"""

import sys

# A file in the working directory must not stand in for a standard module.
sys.path[:] = filter(None, sys.path)


def main() -> None:
    if sys.hexversion < 0x03090000:
        sys.exit("it has version " + sys.version.split()[0])
    import fcntl
    import importlib
    import json
    import os
    import signal

    requests, replies = open(os.dup(0), "rb"), os.dup(1)
    os.write(1, b"\0")
    for descriptor in range(3):
        os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)
    # On Linux, the default action of SIGIO ends even code that never returns to the interpreter.
    if sys.platform != "linux":
        signal.signal(signal.SIGIO, lambda *_: os._exit(0))
    fcntl.fcntl(3, fcntl.F_SETOWN, os.getpid())
    fcntl.fcntl(3, fcntl.F_SETFL, os.O_ASYNC)

    for name, text in json.loads(requests.readline()):
        module = sys.modules.setdefault(name, type(sys)(name))
        module.__package__ = "gossip_lab"
        package = sys.modules.setdefault("gossip_lab", type(sys)("gossip_lab"))
        package.__path__ = []
        exec(compile(text, "<" + name + ">", "exec"), vars(module))
    importlib.import_module("gossip_lab._worker").Worker(requests, replies).serve()


main()
