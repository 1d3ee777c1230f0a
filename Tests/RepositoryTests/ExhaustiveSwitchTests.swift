import Testing

/// A new action, effect, feature or mode must make the compiler ask for every decision about it.
@Suite struct ExhaustiveSwitchTests {
    private static let subjects = ["action", "effect", "feature", "mode"]

    /// Returns the numbers of the lines with the `default` of a switch over one of the subjects.
    /// The formatter indents the cases of a switch like its keyword.
    private static func defaults(in code: String) -> [Int] {
        var isExhaustive: [Int: Bool] = [:]
        var numbers: [Int] = []
        for (index, line) in code.split(separator: "\n", omittingEmptySubsequences: false)
            .enumerated()
        {
            let text = line.drop { $0 == " " }
            let indent = line.count - text.count
            if text.hasPrefix("switch ") || text.hasPrefix("return switch ") {
                isExhaustive[indent] = subjects.contains { text.hasSuffix("\($0) {") }
            } else if text.hasPrefix("default:"), isExhaustive[indent] == true {
                numbers.append(index + 1)
            }
        }
        return numbers
    }

    @Test func theDashboardHasNoDefaultForActionsEffectsOrModes() throws {
        for file in try SourceFile.all(in: "Sources/GossipTUI") {
            #expect(Self.defaults(in: file.code) == [], "\(file.path)")
        }
    }

    @Test func aDefaultBelongsToTheSwitchWithItsIndentation() {
        let code = """
            switch state.mode {
            case .intro:
                switch key {
                default: break
                }
            default: break
            }
            """
        #expect(Self.defaults(in: code) == [6])
    }
}
