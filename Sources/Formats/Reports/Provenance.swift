import ArgumentParser
package import Engine
package import JSON

/// The versions of the program and of the simulation engine that stored a run. They are the first
/// members of the run's JSON: `"version":"0.14.0","engine":4`.
package struct Provenance: Hashable, Sendable {
    package let version: String
    package let engine: EngineVersion

    package static let current = Provenance(version: Release.version, engine: .current)

    package init(version: String, engine: EngineVersion) {
        self.version = version
        self.engine = engine
    }

    /// Reads the members of a stored run, such as `{"version":"0.14.0","engine":4}`. Throws a
    /// `ValidationError` if they are missing or wrong.
    package init(of json: JSONValue) throws {
        guard case .string(let version) = json.value(at: "version") else {
            throw ValidationError("'version' is missing or wrong")
        }
        self.init(version: version, engine: try EngineVersion(of: json))
    }

    /// The `version` in a form that can be compared; the running program's if it cannot be parsed.
    package var release: ReleaseNumber { ReleaseNumber(version) ?? .current }

    package var jsonMembers: [(String, JSONValue)] {
        [("version", .string(version))] + engine.jsonMembers
    }
}

extension EngineVersion {
    private static let jsonKey = "engine"
    /// The first engine. A file without an `engine` member, as version 0.4.0 writes it, is from it.
    private static let unnamed = EngineVersion(1)

    /// Reads the `engine` member of a stored run, such as `{"engine":4}`. Throws a
    /// `ValidationError` unless it is a positive integer or missing.
    package init(of json: JSONValue) throws {
        guard let member = json.value(at: Self.jsonKey) else {
            self = .unnamed
            return
        }
        guard let number = member.integer, number > 0 else {
            throw ValidationError("'\(Self.jsonKey)' must be a whole number from 1")
        }
        self.init(number)
    }

    /// The `engine` member of a stored run.
    package var jsonMembers: [(String, JSONValue)] { [(Self.jsonKey, JSONValue(number))] }
}
