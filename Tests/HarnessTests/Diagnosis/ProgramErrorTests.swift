import Testing

@testable import Harness

/// The last words of programs in many languages.
@Suite struct ProgramErrorTests {
    /// Programs that have ended, with the error and the location in the author's code.
    static let ends: [(text: String, words: String, location: String?)] = [
        (
            """
            Traceback (most recent call last):
              File "/home/me/node.py", line 7, in <module>
                print(json.dumps(reply))
              File "/usr/lib/python3.11/json/__init__.py", line 231, in dumps
                return _default_encoder.encode(obj)
            TypeError: Object of type set is not JSON serializable
            """, "TypeError: Object of type set is not JSON serializable", "line 7 of node.py"
        ),
        (
            """
              File "/home/me/node.py", line 3
                else
                    ^
            SyntaxError: expected ':'
            """, "SyntaxError: expected ':'", "line 3 of node.py"
        ),
        (
            """
            /home/me/node.js:20
                default: throw new Error('unknown message ' + body.type);
                         ^

            Error: unknown message broadcast_ok
                at Interface.<anonymous> (/home/me/node.js:20:20)
                at Interface.emit (node:events:519:28)

            Node.js v20.11.0
            """, "Error: unknown message broadcast_ok", "line 20 of node.js"
        ),
        (
            """
            panic: runtime error: index out of range [1] with length 1

            goroutine 1 [running]:
            main.main()
            \t/home/me/node.go:12 +0x1d
            exit status 2
            """, "panic: runtime error: index out of range [1] with length 1", "line 12 of node.go"
        ),
        (
            """
            fatal error: all goroutines are asleep - deadlock!

            goroutine 1 [chan receive]:
            runtime.gopark(...)
            \t/usr/local/go/src/runtime/proc.go:424
            main.main()
            \t/home/me/node.go:31 +0x1d
            """, "fatal error: all goroutines are asleep - deadlock!", "line 31 of node.go"
        ),
        (
            """
            thread 'main' panicked at src/main.rs:14:30:
            called `Option::unwrap()` on a `None` value
            note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace
            """, "panic: called `Option::unwrap()` on a `None` value", "line 14 of main.rs"
        ),
        (
            """
            Exception in thread "main" java.lang.NullPointerException: no message
            \tat java.base/java.util.Objects.requireNonNull(Objects.java:233)
            \tat Node.main(Node.java:18)
            """, "java.lang.NullPointerException: no message", "line 18 of Node.java"
        ),
        (
            "/home/me/node.rb:9:in `block in <main>': undefined method `+' for nil (NoMethodError)",
            "undefined method `+' for nil (NoMethodError)", "line 9 of node.rb"
        ),
        (
            "Unhandled exception. System.FormatException: bad number\n"
                + "   at Program.Main() in /home/me/Program.cs:line 12",
            "Unhandled exception. System.FormatException: bad number", "line 12 of Program.cs"
        ),
        (
            "node/main.swift:8: Fatal error: Index out of range", "Fatal error: Index out of range",
            "line 8 of main.swift"
        ),
        (
            "terminate called after throwing an instance of 'std::out_of_range'\n  what():  map::at",
            "terminate called after throwing an instance of 'std::out_of_range'", nil
        ),
        (
            "node: node.c:12: main: Assertion `n > 0' failed.", "main: Assertion `n > 0' failed.",
            "line 12 of node.c"
        ),
        (
            "./node.sh: line 4: jqq: command not found", "jqq: command not found",
            "line 4 of node.sh"
        ),
        (
            "Died: no key at node.pl line 12, <STDIN> line 3.",
            "Died: no key at node.pl line 12, <STDIN> line 3.", "line 12 of node.pl"
        ),
    ]

    @Test(arguments: ends.indices)
    func theErrorIsFoundWithItsPlace(index: Int) throws {
        let (text, words, location) = Self.ends[index]
        let error = try #require(ProgramError(endingIn: "listening …\n\(text)\n"))
        #expect(error.message == words)
        #expect(error.location == location)
    }

    @Test func aProgramThatPrintsNoErrorHasNone() {
        #expect(ProgramError(endingIn: "") == nil)
        #expect(ProgramError(endingIn: "got init\ngot read\n") == nil)
    }

    /// An exception that somebody has caught and written to the log ends nothing.
    @Test func onlyWhatNobodyCaughtEndsAThread() {
        let trace =
            "Traceback (most recent call last):\n"
            + "  File \"/usr/lib/python3.11/threading.py\", line 1038, in _bootstrap_inner\n"
            + "  File \"node.py\", line 9, in work\nKeyError: 'echo'\n"
        #expect(ThreadErrors(in: trace) == nil)
        let thread = "Exception in thread Thread-1 (work):\n\(trace)"
        let errors = ThreadErrors(in: thread)
        #expect(errors?.first.description == "KeyError: 'echo' (line 9 of node.py)")
        #expect(errors?.kind == .threadEnded)
        #expect(ThreadErrors(in: thread + thread + thread)?.kind == .uncaughtError)
    }
}

extension ProgramError {
    fileprivate init?(endingIn text: String) { self.init(endingIn: StderrLines(Array(text.utf8))) }
}

extension ThreadErrors {
    fileprivate init?(in text: String) { self.init(in: StderrLines(Array(text.utf8))) }
}
