import Testing

@testable import Harness

struct MissingFileTests {
    @Test(arguments: [
        "FileNotFoundError: [Errno 2] No such file or directory: 'PATH'",
        "2026/01/02 10:00:00 open PATH: no such file or directory",
        "java.io.FileNotFoundException: PATH (No such file or directory)",
        "Error: ENOENT: no such file or directory, open 'PATH'",
        "/home/a/node.rb:3:in `initialize': No such file or directory @ rb_sysopen - PATH",
        "/usr/bin/ruby: No such file or directory -- PATH (LoadError)",
        "/home/a/run.sh: line 2: PATH: No such file or directory",
        "Error: Unable to access jarfile PATH",
    ])
    func `Only a relative path depends on the working directory`(line: String) throws {
        for path in ["node.log", "logs/node", "/logs/node.log", "/tmp/logs/node.log"] {
            let file = try #require(MissingFile(line.replacing("PATH", with: path)[...]))
            #expect(file.mayBeRelative(among: []) == !path.hasPrefix("/"), "\(path)")
        }
    }

    @Test func `Python makes the path of its script absolute`() throws {
        let path = LocalMachine.workingFolder + "/node.py"
        let line =
            "/usr/bin/python3: can't open file '\(path)': [Errno 2] No such file or directory"
        let file = try #require(MissingFile(line[...]))
        #expect(file.mayBeRelative(among: ["node.py"]) && !file.mayBeRelative(among: [path]))
    }
}
