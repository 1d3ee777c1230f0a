import ArgumentParser

/// Options of Maelstrom that `gossip-lab test` accepts, but answers only with a warning. A
/// property's name is that of its option: `noSsh` is `--no-ssh`.
struct IgnoredTestOptions: ParsableArguments {
    @Flag var leaveDbRunning = false
    @Flag var loggingJson = false
    @Option var username: String?
    @Option var password: String?
    @Flag var strictHostKeyChecking = false
    @Flag var noSsh = false
    @Option var sshPrivateKey: String?

    var warnings: [String] {
        givenNames.map { "'--\($0)' has no meaning here: nodes are processes of this machine." }
    }

    private var givenNames: [String] {
        var names: [String] = []
        if username != nil { names.append("username") }
        if password != nil { names.append("password") }
        if sshPrivateKey != nil { names.append("ssh-private-key") }
        if leaveDbRunning { names.append("leave-db-running") }
        if loggingJson { names.append("logging-json") }
        if strictHostKeyChecking { names.append("strict-host-key-checking") }
        if noSsh { names.append("no-ssh") }
        return names
    }
}
