import ArgumentParser
import Engine

/// The bandwidth limits of nodes and links, such as `--bandwidth 10Mbit`.
///
/// A limit is in bits per second, and nil is no limit.
extension Setting {
    static let bandwidth = [
        bandwidthLimit(
            "bandwidth", per: "node, shared by all its links",
            get: { $0.network.nodeBandwidth }, set: { $0.network.nodeBandwidth = $1 }),
        bandwidthLimit(
            "link-bandwidth", per: "link",
            get: { $0.network.linkBandwidth }, set: { $0.network.linkBandwidth = $1 }),
    ]

    private static func bandwidthLimit(
        _ name: String, per scope: String, get: @escaping @Sendable (Scenario) -> Int?,
        set: @escaping @Sendable (inout Scenario, Int?) -> Void
    ) -> Setting {
        Setting(
            name, .network,
            "The outgoing bandwidth per \(scope). (default: none, no limit)",
            SettingFormat(parse: BandwidthText.parse, value: { .text(BandwidthText.text(of: $0)) }),
            placeholder: "bits", example: "10Mbit, or none for no limit",
            steps: ["100kbit", "1Mbit", "10Mbit", "100Mbit", "1Gbit", "none"],
            get: { scenario -> Int?? in
                // Without a limit, report that the setting has no value at all (nil), rather than
                // the value `none` (`.some(nil)`).
                guard let bits = get(scenario) else { return nil }
                return .some(bits)
            }, set: set)
    }
}

/// A number of bits per second as people write it.
enum BandwidthText {
    /// The units, the largest first.
    private static let units: [(name: String, size: Int64)] = [
        ("Gbit", 1_000_000_000), ("Mbit", 1_000_000), ("kbit", 1_000), ("bit", 1),
    ]
    private static let validRange = 1_000...1_000_000_000_000

    /// Parses a number with its unit: `10Mbit`, `38Mbps`, `5MB/s`. Returns nil for `none`.
    /// Throws a `ValidationError`.
    static func parse(_ text: String) throws -> Int? {
        if text == "none" { return nil }
        if let bits = OptionText.bitsPerSecond(text[...]).map(Int.init), validRange.contains(bits) {
            return bits
        }
        throw ValidationError(
            "it must be bits, such as 10Mbit or 10Mbps, or bytes, such as 10MB/s, from 1kbit to "
                + "1000Gbit, or none for no limit")
    }

    /// Returns the number in the largest unit that divides it, such as `1500kbit`; `none` for nil.
    static func text(of bitsPerSecond: Int?) -> String {
        guard let bitsPerSecond else { return "none" }
        let unit = units.first { bitsPerSecond % Int($0.size) == 0 } ?? units[units.count - 1]
        return "\(bitsPerSecond / Int(unit.size))\(unit.name)"
    }
}
