/// A terminal's reply that contains text, or the start of such a reply (ECMA-48, section 5.6).
///
///     Esc   P        >|tmux 3.4   Esc \
///           opener   body         terminator
///
/// The opener is `P` (DCS), `]` (OSC), `_` (APC), `^` (PM) or `X` (SOS). We ask for no such reply,
/// but tmux passes on those that come too late for itself. As keys, their text would run commands.
/// Esc and the opener may also arrive as one 8-bit control, such as U+0090 for `Esc P`.
///
/// Esc and an opener are also an Alt key, so an unterminated string may be that key and the keys
/// after it. This type judges by the content, and `KeyReader` by the timing.
struct ControlString {
    /// The number of inputs in Esc and an opener.
    static let openingLength = 2

    private let opener: Unicode.Scalar
    /// True if the string begins with an 8-bit control, which nobody types.
    let isEightBit: Bool
    /// The text so far.
    let body: KeyReader.Inputs
    /// The inputs after the body, from the terminator on.
    private let rest: KeyReader.Inputs

    /// Reads the string with which `inputs` begin; nil if they begin with anything else.
    init?(startOf inputs: KeyReader.Inputs) {
        isEightBit = inputs.first != .escape
        let fromOpener = isEightBit ? inputs : inputs.dropFirst()
        guard let first = fromOpener.first, let opener = first.scalar else { return nil }
        guard isEightBit ? first.opensEightBitString : first.opensString else { return nil }

        self.opener = opener
        body = fromOpener.dropFirst().prefix(while: \.isPartOfString)
        rest = inputs[body.endIndex...]
    }

    /// The number of inputs in the terminator; nil if none follows the body.
    private var terminatorLength: Int? {
        if rest.starts(with: [.escape, .character("\\")]) { return 2 }
        return rest.first?.endsString == true ? 1 : nil
    }

    var isTerminated: Bool { terminatorLength != nil }

    /// The number of inputs that belong together; nil if the string is incomplete.
    var length: Int? {
        let lengthWithBody = (isEightBit ? 1 : Self.openingLength) + body.count
        if let terminatorLength { return lengthWithBody + terminatorLength }

        let mayBeAltKey = body.isEmpty && !isEightBit
        if rest.isEmpty || (rest == [.escape] && !mayBeAltKey) { return nil }

        // Another key or sequence has broken the string off.
        return mayBeTyped ? Self.openingLength : lengthWithBody
    }

    /// True if the body begins like the replies of known terminals.
    var beginsLikeReply: Bool {
        guard let first = body.first?.scalar else { return false }
        let usualStarts =
            switch opener {
            case "P": "0123456789>=!$+@"
            case "]": "0123456789lL"
            case "_": "G"
            default: ""
            }
        return usualStarts.unicodeScalars.contains(first)
    }

    /// True if the inputs may as well be an Alt key, and keys that a slow connection has joined.
    var mayBeTyped: Bool {
        // The replies of DCS and OSC are well known, so another start is good evidence of typing.
        let maxTypedCount = (opener == "P" || opener == "]") ? 8 : 1
        return !isEightBit && !beginsLikeReply && body.count <= maxTypedCount
    }
}

extension CursesScreen.Input {
    /// True if this input begins a control string when it follows Esc.
    var opensString: Bool { scalar.map("P]_^X".unicodeScalars.contains) ?? false }

    /// True for the 8-bit controls DCS, SOS, OSC, PM and APC.
    var opensEightBitString: Bool {
        scalar.map("\u{90}\u{98}\u{9d}\u{9e}\u{9f}".unicodeScalars.contains) ?? false
    }

    /// True for the terminators of one character: BEL, the 8-bit ST, and CAN and SUB, which cancel.
    fileprivate var endsString: Bool {
        scalar.map("\u{07}\u{9c}\u{18}\u{1a}".unicodeScalars.contains) ?? false
    }

    fileprivate var isPartOfString: Bool { mayBePayload && !endsString }
}
