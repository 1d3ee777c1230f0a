import Engine

/// A setting with a value that the user gave, such as `--latency 50`.
///
/// `Setting.parse` creates it, and `apply` puts the value into a scenario. `GivenSettings` collects
/// those of a command line or a file, and applies them in the right order.
package struct GivenSetting: Sendable {
    /// The name of the `Setting`, without the dashes.
    package let name: String
    /// The value as the user wrote it.
    let text: String
    /// True if the value does nothing where the setting is inactive.
    var isNeutral = false
    /// True if the value comes from a stored run, and needs no file and no other setting.
    var isFromStoredRun = false
    /// The mistake in the file that the value names.
    var fileError: GraphFileError?
    /// True if the user has typed the value, on the command line or in the dashboard. Only then
    /// may it start code.
    var isTypedByUser = false
    /// The protocol file that the value names, if it needs no loading.
    var loadedProtocolFile: ProtocolFile?
    /// The name of the option that the user gave, if that is not `name`.
    var typedOptionName: String?
    /// The files that the value may name.
    let fileScope = FileScope.current
    /// Puts the value into a scenario.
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
