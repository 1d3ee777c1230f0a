extension StringProtocol {
    /// The name in lower case, and without hyphens, underscores and spaces between its parts, so
    /// that `3Dtorus` and `3d-torus` compare equal.
    ///
    /// A name that begins or ends with such a separator, like `-torus`, stays as it is.
    package var normalizedName: String {
        let isSeparator = { (character: Character) in "-_ ".contains(character) }
        guard let first, let last, !isSeparator(first), !isSeparator(last) else {
            return String(self)
        }
        return lowercased().filter { !isSeparator($0) }
    }
}
