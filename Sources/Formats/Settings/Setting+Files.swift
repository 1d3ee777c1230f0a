import ArgumentParser
package import Engine
import Files
import Text

/// The options for a protocol file, as in `--protocol mine.py --set fanout=4`.
///
/// The `set` of `--protocol` and of `--set` does nothing, because `GivenSettings` applies these two
/// together.
extension Setting {
    /// The value of `--protocol` is first tried as the name of a built-in protocol, such as
    /// `plumtree`, and is otherwise the path of a file.
    package static let protocolFile = Setting(
        "protocol", .spreading, isLive: false,
        "The protocol: flood, acked-flood, plumtree, gossipsub, push-pull and more, or a Python file. (default: flood)",
        discussion: builtInProtocols.map { "\($0.name): \($0.summary)" }.joined(separator: "\n"),
        SettingFormat<String>(parse: { $0 }, value: { .text($0) }), placeholder: "name|file",
        example: "plumtree, push-pull, or a file such as mine.py",
        get: { $0.protocolFile?.path }, set: { _, _ in }
    ).parsingFirst { builtInChoice(for: $0) }

    /// Returns the choice of the built-in protocol called `text`; nil if `text` is to be a path.
    ///
    /// Built-in protocols are stored in another setting, so `--protocol plumtree` gives the same
    /// choice as `--dissemination plumtree`.
    private static func builtInChoice(for text: String) -> GivenSetting? {
        guard var builtIn = builtInProtocol(text) else { return nil }
        // A protocol file that has the name of a built-in protocol takes precedence.
        if isProtocolCode(at: text) { return nil }

        // Messages should name the option that the user has typed.
        builtIn.typedOptionName = "protocol"
        return builtIn
    }

    /// Returns true if the file at `path` mentions `gossip_lab`, the Python package on which
    /// protocol files build. A file that could block, such as a pipe, is not read.
    private static func isProtocolCode(at path: String) -> Bool {
        guard !TextFile.mayBlock(path: path), let code = try? TextFile(path: path).text else {
            return false
        }
        return code.contains("gossip_lab")
    }

    /// All settings that a file defines share the option `--set`, because their names are known
    /// only after the file has run.
    package static let assignments = Setting(
        "set", .spreading, isLive: false,
        "Change a setting of the protocol file: an attribute of its class. May be repeated.",
        assignmentFormat, placeholder: "name=value", example: "fanout=4",
        get: { scenario in
            guard let file = scenario.protocolFile, !file.settings.isEmpty else { return nil }
            return file.assignments
        },
        set: { _, _ in })

    /// An assignment such as `fanout=4`. Its name and value are checked once the file is known.
    private static let assignmentFormat = SettingFormat<[String]>(
        parse: { text in
            // The name needs at least one character.
            guard text.dropFirst().contains("=") else {
                throw ValidationError("it must be a name and a value, such as fanout=4")
            }
            return [text]
        },
        value: { .texts($0) })
}

extension Scenario {
    /// The file that defines the protocol; nil for a built-in protocol.
    package var protocolFile: ProtocolFile? { broadcastProtocol.traits.file }
}

extension GivenSetting {
    /// Creates the setting `--protocol` with a file that is already known.
    init(_ file: ProtocolFile) {
        self.init(name: Setting.protocolFile.name, text: file.path, loadedProtocolFile: file) {
            $0.broadcastProtocol.switchRule(DisseminationRule(file))
        }
    }
}
