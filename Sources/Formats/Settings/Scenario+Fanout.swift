import Engine
import Text

/// The meaning of the option `--fanout` in a scenario.
///
/// The option stands for the fan-out setting of the protocol in use: under GossipSub, `--fanout 8`
/// is `--d 8`. A protocol is either built in, or is a Python class in a *protocol file*. In both
/// functions, `text` is the option's value as the user typed it.
extension Scenario {
    /// Returns the setting that `--fanout` with this `text` stands for; nil if there is none.
    ///
    /// If a protocol file has a setting `fanout`, then `--fanout 4` is `--set fanout=4`.
    func fanoutSetting(_ text: String) throws -> GivenSetting? {
        let fileSettings = protocolFile?.declarations?.settings ?? []
        if let fileFanout = fileSettings.first(where: { $0.name.normalizedName == "fanout" }) {
            return try Setting.assignments.parse("\(fileFanout.name)=\(text)")
        }

        // Messages should name `--fanout`, which the user has typed, and not the setting behind it.
        var given = try Setting.activeFanout(in: self)?.parse(text)
        given?.typedOptionName = Setting.fanout.name
        return given
    }

    /// Returns the advice for `--fanout` with this `text`, if the protocol has no fan-out. It ends
    /// the error "'--fanout' has no use, because flood has no fan-out: …".
    func adviceInPlaceOfFanout(_ text: String) -> String {
        if protocolFile != nil { return "add 'fanout = 3' to its class" }

        // `inactivity` is nil if the protocol has a use for the setting.
        let isRumor = Setting.requireNamed("rumor-counter").inactivity(self) == nil
        if isRumor { return "to spread a rumor further, raise '--rumor-counter'" }

        let topologyName = overlay.name
        if topologyName.hasPrefix("tree") {
            return "for that many children per node, choose the topology 'tree\(text)'"
        }

        let choice = "choose '--protocol push-pull' or '--protocol infect-and-die'"
        let hasDefaultTopology = topologyName == Scenario().overlay.name
        if hasDefaultTopology { return choice }
        return "\(choice), and '--gossip-peers neighbors' to keep to the topology"
    }
}
