package import Engine
package import JSON

/// The legacy models of stored runs: which earlier behaviour a file needs to give the same run. A
/// *model* is one such behaviour, and most models are selected by a flag.
///
/// A new file states each flag that matters to its run, whereas an earlier file may *imply* a flag
/// by lacking it. For example, a memberlist run of release 0.6.0 has no member `legacy-memberlist`,
/// and is read as if that flag were set.
///
/// A `PlannedRun` is a scenario with its commands. These come from the scenario's own *script*, or
/// from a *session*, in which a user gave them during the run.
extension LegacyModel {
    /// Returns the models for reading the commands of the session in `file`: all behaviours that
    /// the file's release still had. A model's `lastRelease` is the last that behaved in that way.
    static func models(forCommandsIn file: JSONValue) -> [LegacyModel] {
        let release = ReleaseNumber(of: file)
        return all.filter { release <= $0.lastRelease }
    }

    /// Returns the models that `file` implies for `run`, which was read from it: the file is old
    /// enough to leave out the model's flag, does so, and the model matters to the run.
    static func implied(by file: JSONValue, for run: PlannedRun) -> [LegacyModel] {
        let release = ReleaseNumber(of: file)
        return all.filter { model in
            guard let flag = model.flag else { return false }

            // Files may lack the flag for some releases after the behaviour was corrected, so this
            // limit may be later than `lastRelease`.
            let isOldEnough = release <= model.lastImplyingRelease
            guard isOldEnough else { return false }

            let statesFlag = file.value(at: "scenario", flag.setting.name) != nil
            guard !statesFlag else { return false }

            // Both tests tell if the model would change the run. A model may have a narrower test
            // for stored runs.
            let matters = model.affectsStoredRun ?? model.affects
            return matters(run)
        }
    }

    /// Puts the flags that matter to `run` into `object`, its scenario as JSON.
    static func writeFlags(to object: inout JSONObject, for run: PlannedRun) {
        for model in all {
            guard let setting = model.flag?.setting, model.affects(run) else { continue }

            // Write the flag even if it is off, so that its absence cannot imply the model.
            guard case .flag(let isSet) = setting.value(run.scenario) else { continue }
            object[setting.name] = .bool(isSet)
        }
    }
}

extension Scenario {
    /// Creates the scenario of a stored run, report, trace or session, with the models that the
    /// file implies. Throws the errors of `init(_:allowsNoTimeLimit:)`.
    package init(storedIn file: JSONValue, allowsNoTimeLimit: Bool = false) throws {
        let json = file.value(at: "scenario") ?? .null
        let asWritten = try Scenario(json, allowsNoTimeLimit: allowsNoTimeLimit)
        self = try asWritten.adoptingModels(impliedBy: file)
    }

    /// Returns the scenario with the models that `file`, from which it was read, implies.
    /// `commands` are those of the file's session. Only the settings are changed: the commands of
    /// the scenario's script stay as the file has them.
    package func adoptingModels(impliedBy file: JSONValue, commands: [LiveCommand] = []) throws
        -> Scenario
    {
        let models = LegacyModel.implied(by: file, for: PlannedRun(self, commands: commands))
        return try adopting(models, keepsCommands: true)
    }
}
