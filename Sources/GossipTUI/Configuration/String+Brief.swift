extension String {
    /// The text, shortened with an ellipsis if it is long. Errors about the configuration file use
    /// it to quote what the user wrote.
    var truncatedForError: String {
        let maxLength = 60
        return count > maxLength ? "\(prefix(maxLength))…" : self
    }
}
