extension String {
    /// The text, cut after 60 characters, for quoting it in an error about the configuration file.
    var brief: String { count > 60 ? "\(prefix(60))…" : self }
}
