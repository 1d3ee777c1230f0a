public import ArgumentParser
public import Engine

/// The options that describe a scenario, the same for all programs.
///
/// `Setting.all` describes each option; the argument parser needs only a property with the same
/// name.
public struct ScenarioOptions: ParsableArguments {
    @Option("preset") var preset: GivenSetting?
    @Option("node-count") var nodeCount: GivenSetting?
    @Option("topology") var topology: GivenSetting?
    @Option("rate") var rate: GivenSetting?
    @Option("rest") var rest: GivenSetting?
    @Option("time-limit") var timeLimit: GivenSetting?
    @Option("value-size") var valueSize: GivenSetting?
    @Option("latency") var latency: GivenSetting?
    @Option("latency-dist") var latencyDist: GivenSetting?
    @Option("latency-map") var latencyMap: GivenSetting?
    @Flag("round-trip") var roundTrip: Bool?
    @Option("loss") var loss: GivenSetting?
    @Option("bandwidth") var bandwidth: GivenSetting?
    @Option("link-bandwidth") var linkBandwidth: GivenSetting?
    @Option("nemesis") var nemesis: GivenSetting?
    @Option("nemesis-interval") var nemesisInterval: GivenSetting?
    @Option(repeating: "fault") var fault: [GivenSetting] = []
    @Option("seed") var seed: GivenSetting?
    @Option("dissemination") var dissemination: GivenSetting?
    @Option("dissemination-fanout") var disseminationFanout: GivenSetting?
    @Option("retransmit-mult") var retransmitMult: GivenSetting?
    @Option("graft-after") var graftAfter: GivenSetting?
    @Option("batch-interval") var batchInterval: GivenSetting?
    @Flag("send-empty-batches") var sendEmptyBatches: Bool?
    @Option("gossip-mode") var gossipMode: GivenSetting?
    @Option("gossip-interval") var gossipInterval: GivenSetting?
    @Option("gossip-fanout") var gossipFanout: GivenSetting?
    @Option("gossip-clock") var gossipClock: GivenSetting?
    @Flag("gossip-relay") var gossipRelay: Bool?
    @Flag("durable") var durable: Bool?
    @Option("network") var network: GivenSetting?
    @Option("recovery") var recovery: GivenSetting?
    @Flag("tcp") var tcp: Bool?
    @Option("probe-interval") var probeInterval: GivenSetting?
    @Option("probe-timeout") var probeTimeout: GivenSetting?
    @Option("suspicion-mult") var suspicionMult: GivenSetting?
    @Option("indirect-checks") var indirectChecks: GivenSetting?
    @Option("lifeguard") var lifeguard: GivenSetting?
    @Flag("stall") var stall: Bool?
    @Flag("probes") var probes: Bool?

    /// Creates options of which none is given.
    public init() {}

    /// The settings given on the command line.
    public var given: GivenSettings {
        GivenSettings(
            Mirror(reflecting: self).children.flatMap { name, property in
                (property as? any SettingProperty)?.given(name ?? "") ?? []
            })
    }

    /// Uses the latency map in `text`, the contents of the file called `name`.
    ///
    /// Throws a `ValidationError` if `text` is not a latency map.
    public mutating func useLatencyMap(_ text: String, called name: String) throws {
        latencyMap = try Setting.latencyMap(text, called: name)
    }

    /// True if the command line names a preset.
    public var presetWasGiven: Bool { preset != nil }

    /// True if the command line names a seed.
    public var seedWasGiven: Bool { seed != nil }

    /// Returns the scenario that the options describe: the preset, or else `base`, with the other
    /// options applied to it. Throws the errors of `GivenSettings.scenario`.
    public func scenario(
        base: Scenario = Scenario(), knowsNodeCount: Bool = true
    ) throws -> Scenario {
        try given.scenario(base: base, knowsNodeCount: knowsNodeCount)
    }

    /// Parses `arguments` like `parse`, but throws a `ValidationError`, so that the help and usage
    /// of these options alone are not shown.
    public static func parse(reading arguments: [String]) throws -> ScenarioOptions {
        do {
            return try parse(arguments)
        } catch {
            throw ValidationError(
                OptionSynonyms.improve(message(for: error), help: helpMessage(includeHidden: true)))
        }
    }
}

// MARK: Properties for settings

/// A property that the argument parser sets.
private protocol SettingProperty {
    /// Returns the settings that were given for the property called `name`.
    func given(_ name: String) -> [GivenSetting]
}

extension Option: SettingProperty {
    /// Creates the option for the setting called `name`.
    fileprivate init(_ name: String) where Value == GivenSetting? {
        let setting = Setting.declared(name)
        self.init(
            name: .customLong(name), parsing: setting.choices.isEmpty ? .unconditional : .next,
            help: setting.argumentHelp, completion: setting.completion,
            transform: { try setting.read($0) })
    }

    /// Creates the option for a setting that may be given several times.
    fileprivate init(
        wrappedValue: [GivenSetting], repeating name: String
    ) where Value == [GivenSetting] {
        let setting = Setting.declared(name)
        self.init(
            wrappedValue: wrappedValue, name: .customLong(name),
            parsing: .unconditionalSingleValue, help: setting.argumentHelp,
            transform: { try setting.read($0) })
    }

    fileprivate func given(_ name: String) -> [GivenSetting] {
        if let settings = wrappedValue as? [GivenSetting] { return settings }
        return (wrappedValue as? GivenSetting).map { [$0] } ?? []
    }
}

extension Flag: SettingProperty {
    /// Creates the flag for the setting called `name`.
    fileprivate init(_ name: String) where Value == Bool? {
        self.init(
            name: .customLong(name), inversion: .prefixedNo,
            help: Setting.declared(name).argumentHelp)
    }

    /// Returns the flag if it was given. The argument parser passes the name of the property, such
    /// as `_gossipRelay` for `gossip-relay`.
    fileprivate func given(_ name: String) -> [GivenSetting] {
        guard let isSet = wrappedValue as? Bool else { return [] }
        let words = name.dropFirst().map { $0.isUppercase ? "-\($0.lowercased())" : "\($0)" }
        let setting = Setting.declared(words.joined())
        return (try? setting.read(isSet ? "on" : "off")).map { [$0] } ?? []
    }
}

extension Setting {
    /// The values that a shell offers.
    fileprivate var completion: CompletionKind? {
        choices.isEmpty ? placeholder == "file" ? .file() : nil : .list(choices)
    }

    fileprivate var argumentHelp: ArgumentHelp {
        ArgumentHelp("\(help)", discussion: discussion, valueName: placeholder)
    }
}
