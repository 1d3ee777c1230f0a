/// The character encoding of the user's terminal, according to the locale.
package enum CharacterEncoding {
    /// The environment variables that name the locale. The first that is set and not empty decides.
    private static let localeVariables = ["LC_ALL", "LC_CTYPE", "LANG"]

    package static var isUTF8: Bool { isUTF8(in: Environment.value) }

    /// Returns true if the environment asks for UTF-8, as with `LANG=de_DE.UTF-8` or
    /// `LANG=en_US.utf8`. `environment` returns the value of a variable.
    static func isUTF8(in environment: (_ variable: String) -> String?) -> Bool {
        for variable in localeVariables {
            guard let locale = environment(variable)?.lowercased(), !locale.isEmpty else {
                continue
            }
            return locale.contains("utf-8") || locale.contains("utf8")
        }
        return false
    }
}
