package import Engine

/// Commands for single messages as text: `drop message 17`, `delay next n1>n4 500ms`.
extension MessageCommand {
    package var line: String {
        let object =
            switch target {
            case .number(let number): "message \(number)"
            case .next(let source, let destination): "next \(source)>\(destination)"
            }
        return switch effect {
        case .drop: "drop \(object)"
        case .duplicate: "duplicate \(object)"
        case .delay(let span): "delay \(object) \(span)"
        }
    }
}
