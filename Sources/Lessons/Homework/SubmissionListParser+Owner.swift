import Lessons

extension SubmissionListParser {
    /// The student who was named last. A solution without a name of its own counts for this
    /// student, as `link n3 n9` does for Bob:
    ///
    ///     Bob
    ///     link n3 n9
    struct Owner {
        /// The way in which the text has named the student.
        enum Kind: Equatable {
            /// A name on a line of its own: `Bob`.
            case heading
            /// A name before a solution, or before other text: `Ada: link n0 n6`.
            case label
            /// The sender of a message, named in a header such as `[10:02] Cy: hi`. The message
            /// lasts until the next header. It is quoted if its header begins with `>`, as in a
            /// reply.
            case message(isQuoted: Bool, isMail: Bool)
        }

        let kind: Kind
        /// The student's name, ID and line. If no solution follows, this becomes the student's row
        /// in the result.
        var row: Submission
        /// The names of the puzzles for which the student has given a solution so far.
        var puzzles: Set<String> = []
        /// The moves of the latest solution; empty if there is none.
        var latestMoves = ""

        var hasSolution: Bool { !puzzles.isEmpty }

        /// True for `Bob` and `Bob: see below`, but not for `Bob: too hard`.
        var announcesSolution: Bool {
            let text = row.textInsteadOfSolution.lowercased()
            let pointsDown = text.isEmpty || text.hasSuffix(":") || text.containsBytes("below")
            return pointsDown && !isSender
        }

        var isSender: Bool { if case .message = kind { true } else { false } }

        var isSenderOfMail: Bool {
            if case .message(_, isMail: true) = kind { true } else { false }
        }

        var isSenderOfQuotation: Bool {
            if case .message(isQuoted: true, _) = kind { true } else { false }
        }
    }
}
