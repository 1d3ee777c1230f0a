import Engine

/// A setting with a value that the user gave, such as `--latency 50`.
package struct GivenSetting: Sendable {
    /// The name of the `Setting`, without the dashes.
    package let name: String
    /// The value as the user wrote it.
    let text: String
    /// True if the value is accepted even where the setting is inactive. It then does nothing.
    var isNeutral = false
    /// True if the value comes from a stored run, and needs no file and no other setting.
    var isFromStoredRun = false
    /// The mistake in the graph file that the value names. It is thrown later, because
    /// `--topology-format` may yet give another way to read the file.
    var fileError: GraphFileError?
    /// True if the user has typed the value, on the command line or in the dashboard. Only then
    /// may the Python code of a protocol file be run.
    var isTypedByUser = false
    /// The protocol file that the value names, if it has been loaded already.
    var loadedProtocolFile: ProtocolFile?
    /// The name of the option that the user gave, if that is not `name`: `nodes` for `node-count`.
    var typedOptionName: String?
    /// The files that could be read when the value was parsed. A lesson may not read every file.
    let fileScope = FileScope.current
    let apply: @Sendable (inout Scenario) -> Void

    /// The option on a command line without its value, such as `--no-gossip-relay`.
    var option: String {
        if isFlag && text == "off" { return "--no-\(name)" }
        return "--\(typedOptionName ?? name)"
    }

    /// The option on a command line, with its value if it takes one.
    package var arguments: [String] { isFlag ? [option] : [option, text] }

    private var isFlag: Bool { Setting.named(name)?.isFlag ?? false }
}
