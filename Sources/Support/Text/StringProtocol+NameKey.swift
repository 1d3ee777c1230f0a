extension StringProtocol {
    /// The name in lower case, and without hyphens, underscores and spaces between its parts, so
    /// that `3Dtorus` and `3d-torus` compare equal.
    package var normalizedName: String {
        let isJoint = { (character: Character) in "-_ ".contains(character) }
        guard first.map(isJoint) == false, last.map(isJoint) == false else { return String(self) }
        return lowercased().filter { !isJoint($0) }
    }
}
