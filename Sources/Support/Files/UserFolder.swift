/// A per-user folder of our programs, following the XDG Base Directory Specification.
package enum UserFolder {
    /// Holds the configuration file.
    case configuration
    /// Holds sessions that are too long for a command line, the last screenshot, the progress in
    /// lessons, and the commands of the user's tests.
    case state

    /// Returns the path, such as `/home/ada/.config/gossip-tui`; nil if the environment does not
    /// determine it. `value` looks up an environment variable.
    package func path(in value: (String) -> String? = Environment.value(of:)) -> String? {
        let (variable, defaultInHome) =
            switch self {
            case .configuration: ("XDG_CONFIG_HOME", ".config")
            case .state: ("XDG_STATE_HOME", ".local/state")
            }

        // The specification says to ignore the variable unless it has an absolute path.
        if let folder = value(variable), folder.hasPrefix("/") { return "\(folder)/gossip-tui" }
        guard let home = value("HOME"), !home.isEmpty else { return nil }
        return "\(home)/\(defaultInHome)/gossip-tui"
    }
}
