import Text

extension Array where Element == UnitMention {
    /// The unit of the first mention that can be applied; nil if there is none.
    var unitName: Substring? { lazy.compactMap(\.unitName).first }

    /// Returns the error about the first unit that none of the `latencies` has; nil if there is
    /// none. A doubtful mention counts only if some latency has no unit at all.
    ///
    /// A latency has the unit at its end, as `80us` does, or else that of `namedScale`, which is
    /// nil if the file names none. `mayEndNumber` says which units the file's numbers can have.
    func problem(
        with latencies: some Sequence<Substring>, namedScale: Double?, file: String,
        mayEndNumber: (Substring) -> Bool
    ) -> String? {
        guard !isEmpty else { return nil }
        let suffixes = Set(latencies.lazy.map(\.trailingLetters))
        let defaultScale = namedScale ?? LatencyUnit.defaultScale
        let scalesInUse = suffixes.compactMap { suffix in
            suffix.isEmpty ? defaultScale : LatencyUnit.microseconds(per: suffix)
        }
        let haveUnits = namedScale != nil || !suffixes.contains("")

        for mention in self where mention.isCertain || !haveUnits {
            let unused = mention.names.first { name in
                !scalesInUse.contains { $0 == LatencyUnit.microseconds(per: name) }
            }
            guard let unused else { continue }

            let place = mention.line > 0 ? "\(file):\(mention.line)" : file
            let name = String(unused.unicodeScalars.prefix(40)).terminalEscaped
            if haveUnits {
                return "\(place): '\(name)' contradicts the unit of the latencies: name only one"
            }

            let symbol = OptionText.Unit(ofLatency: unused)?.rawValue ?? name.lowercased()
            let advice =
                mayEndNumber(unused)
                ? "if it is their unit, write it after each number, as in '2\(symbol)'; otherwise "
                    + "delete it"
                : "convert them to milliseconds if necessary, and write 'ms' in its place"
            return "\(place): '\(name)' suggests that the latencies are not in milliseconds: "
                + advice
        }
        return nil
    }
}
