import Platform

package enum Environment {
    /// The value of a variable; nil if it is not set, or empty.
    package static func value(of name: String) -> String? {
        guard let value = unsafe getenv(name) else { return nil }
        let text = unsafe String(cString: value)
        return text.isEmpty ? nil : text
    }

    /// Sets a variable for this process; nil removes it.
    package static func set(_ name: String, to value: String?) {
        if let value {
            let overwrite: Int32 = 1
            unsafe setenv(name, value, overwrite)
        } else {
            unsafe unsetenv(name)
        }
    }
}
