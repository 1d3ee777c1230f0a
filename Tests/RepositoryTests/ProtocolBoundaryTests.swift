import Testing

/// Code outside a protocol's file or folder neither casts to it nor tests for it.
@Suite struct ProtocolBoundaryTests {
    private static let folder = "Sources/Engine/Protocols"

    /// The paths that may name any protocol, with the reasons.
    private static let exceptions = [
        "\(folder)/DisseminationRule+All.swift": "the list",
        "\(folder)/BroadcastProtocol+Factories.swift": "the public factories",
        "Sources/Engine/Library/": "the entry points of other programs",
        "Sources/Engine/Scenario/NamedScenario.swift": "the presets",
        "Sources/Formats/Migration/": "the defaults of earlier releases",
        "Sources/Formats/Settings/Setting+": "the settings",
        "Sources/GossipLab/Advise/": "advice on memberlist's configuration",
    ]

    /// The names that single files may use.
    private static let allowedNames: [String: Set<String>] = [
        // The default protocol, and its label in the menu of settings.
        "Scenario.swift": ["flood"], "Parameter.swift": ["flood"],
        // These choose a protocol for runs of their own.
        "ExplainCommand+StoredRun.swift": ["antiEntropyOnly"], "ParetoPlan.swift": ["direct"],
        "TopologyReport.swift": ["flood"], "Disturbances+Reconstruction.swift": ["antiEntropyOnly"],
    ]

    /// Returns the file or folder in `folder` that holds `file`; nil if it is outside.
    private func owner(of file: SourceFile) -> String? {
        file.path.hasPrefix(Self.folder) ? file.parts[3] : nil
    }

    private func isException(_ file: SourceFile) -> Bool {
        Self.exceptions.keys.contains(where: file.path.hasPrefix)
    }

    @Test func theTypesOfAProtocolStayInItsFolder() throws {
        let engine = try SourceFile.all(in: "Sources/Engine")
        for source in try SourceFile.all(in: Self.folder) {
            // Other modules cannot name an internal type.
            let exported = ["package", "public"].flatMap { ["\n\($0) struct ", "\n\($0) enum "] }
            #expect(!exported.contains(where: source.code.contains), "\(source.path)")
            for file in engine where owner(of: file) != owner(of: source) && !isException(file) {
                #expect(file.words.isDisjoint(with: source.declaredTypes), "\(file.path)")
            }
        }
    }

    @Test func noOtherCodeNamesARuleOrItsOwnSettings() throws {
        var (members, names): (Set<String>, Set<String>) = ([], [])
        for source in try SourceFile.all(in: Self.folder) where !isException(source) {
            for part in source.code.split(separator: "extension DisseminationRule {") {
                guard let body = part.split(separator: "\n}").first, body.contains("Traits(") else {
                    continue
                }
                let declarations = body.matches(of: /package (?:static )?\w+ (\w+)/)
                members.formUnion(declarations.map { String($0.1) })
                names.formUnion(body.matches(of: /Traits\(\s*name: "(.+?)"/).map { String($0.1) })
            }
        }
        #expect(members.isSuperset(of: ["pushSum", "rumorCounter"]) && names.contains("push-sum"))
        // Many settings have the value "none".
        names.remove("none")
        let prefixes = [
            "rule.", "rule = .", "rule == .", "rule != .", "Rule.", "Protocol(.", "adopt(.",
        ]
        for file in try SourceFile.all(in: "Sources") where owner(of: file) == nil {
            guard !isException(file) else { continue }
            let code = file.code
            let used = members.intersection(file.words).filter { member in
                // The trait `floods` is not the rule `flood`.
                prefixes.contains {
                    code.ranges(of: $0 + member).contains {
                        code[$0.upperBound...].first?.isLetter != true
                    }
                }
            }
            let quoted = names.intersection(code.split(separator: "\"").map(String.init))
            let allowed = Self.allowedNames[file.parts.last ?? ""] ?? []
            #expect(used.union(quoted).subtracting(allowed).isEmpty, "\(file.path)")
        }
    }
}
