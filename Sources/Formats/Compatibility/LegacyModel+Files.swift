package import Engine
package import JSON

/// The models of stored runs. A new file states each flag that matters to its run, whereas an
/// earlier file may imply a flag by lacking it.
extension LegacyModel {
    /// Returns the models under which the commands of the session in `file` were given.
    static func models(forCommandsIn file: JSONValue) -> [LegacyModel] {
        let release = ReleaseNumber(of: file)
        return all.filter { release <= $0.lastRelease }
    }

    /// Returns the models that `file` implies for `run`, which was read from it.
    static func implied(by file: JSONValue, for run: PlannedRun) -> [LegacyModel] {
        let release = ReleaseNumber(of: file)
        return all.filter { model in
            guard let name = model.flag?.setting.name else { return false }
            return release <= model.lastImplyingRelease && file.value(at: "scenario", name) == nil
                && (model.isImplied ?? model.affects)(run)
        }
    }

    /// Puts the flags that matter to `run` into `object`, its scenario as JSON.
    static func writeFlags(to object: inout JSONObject, for run: PlannedRun) {
        for model in all {
            guard let setting = model.flag?.setting, model.affects(run),
                case .flag(let isSet) = setting.value(run.scenario)
            else { continue }
            object[setting.name] = .bool(isSet)
        }
    }
}

extension Scenario {
    /// Creates the scenario of a stored run, report, trace or session, with the models that the
    /// file implies. Throws the errors of `init(_:allowsNoTimeLimit:)`.
    package init(storedIn file: JSONValue, allowsNoTimeLimit: Bool = false) throws {
        let json = file.value(at: "scenario") ?? .null
        self = try Scenario(json, allowsNoTimeLimit: allowsNoTimeLimit).adoptingModels(
            impliedBy: file)
    }

    /// Returns the scenario with the models that `file`, from which it was read, implies.
    /// `commands` are those of the file's session.
    package func adoptingModels(impliedBy file: JSONValue, commands: [LiveCommand] = []) throws
        -> Scenario
    {
        let models = LegacyModel.implied(by: file, for: PlannedRun(self, commands: commands))
        return try adopting(models, keepsCommands: true)
    }
}
