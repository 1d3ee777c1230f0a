import Lessons

/// The heading of a column, or a label in a list, with the meaning of its words.
///
/// A heading has a meaning only if all its words are known, so that "Name one weakness" and
/// "Student A" are no headings of names.
struct ColumnHeading {
    /// The words in lower case, without a remark in parentheses.
    let words: [String]

    init(_ text: String) {
        let start = text.prefix(200)
        let main = start.first == "(" ? start : start.prefix { $0 != "(" }
        words = main.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    /// True for a name, or a part of it.
    var isName: Bool { consists(of: Self.names.union(Self.surnames).union(Self.forenames)) }

    /// True for a first name or a last name, which another column completes.
    var isPartOfName: Bool {
        isName
            && has(Self.forenames.union(["first", "given", "middle"]))
                != has(Self.surnames.union(["last", "family"]))
    }

    /// True for a question that asks for the name among other things.
    var asksForName: Bool {
        words.contains(["who", "are", "you"]) || words.contains(["your", "name"])
            || words.contains(["full", "name"])
            || words.first == "name" && words.dropFirst().first == "and"
    }

    /// True for an e-mail address.
    var isEmailAddress: Bool {
        consists(of: ["email", "mail", "correo", "courriel"], and: Self.ofIDs)
    }

    /// True for a login or a student number.
    var isID: Bool { consists(of: Self.ids, and: Self.ofIDs) }

    /// True for a label of a solution, such as "My answer" or "Puzzle 2".
    var isSolution: Bool {
        has(Self.solutions)
            && words.allSatisfy {
                Self.solutions.contains($0) || Self.fillers.contains($0) || Int($0) != nil
            }
    }

    /// True for a label of a later attempt, such as "Final" or "Corrected version".
    var isRevision: Bool { !words.isEmpty && words.allSatisfy(Self.revisions.contains) }

    /// True for a column of remarks or dates.
    var isComment: Bool { consists(of: Self.comments) }

    /// True for the text of a question, as learning platforms put it beside each response.
    var isQuestion: Bool {
        ["question", "frage", "pregunta"].contains(words.first)
            && words.dropFirst().allSatisfy { $0 == "text" || Int($0) != nil }
    }

    /// True for a column that the teacher fills: the feedback, or the right answer.
    var isFilledByTeacher: Bool {
        words.first == "feedback" || words.last == "feedback"
            || ["right", "correct", "sample", "model", "richtige"].contains(words.first)
                && words.dropFirst().first.map(Self.solutions.contains) == true
    }

    /// True for the title of a list, or for a row that sums a table up.
    var isTitle: Bool {
        has(Self.titles) || words.count > 1 && isName
            || words.first == "name" && has(Self.solutions) || words == ["points", "possible"]
    }

    private func has(_ keywords: Set<String>) -> Bool { words.contains(where: keywords.contains) }

    /// Returns true if one word is a keyword, and the others are keywords or add nothing.
    private func consists(of keywords: Set<String>, and others: Set<String> = []) -> Bool {
        // Microsoft Forms numbers a repeated heading: "Name2".
        let stems = words.map { $0.last?.isNumber == true ? String($0.dropLast()) : $0 }
        return stems.contains(where: keywords.contains)
            && stems.allSatisfy { [keywords, others, Self.fillers].contains(containing: $0) }
    }

    // MARK: Vocabulary

    private static let names = set(
        """
        name names fullname student students participant respondent author sender from nom \
        nombre nome naam navn namn nimi имя фио 姓名 氏名 名前 이름
        """)
    private static let forenames = set("firstname forename vorname prénom voornaam imię")
    private static let surnames = set(
        """
        lastname surname nachname familienname apellido apellidos cognome sobrenome achternaam \
        nazwisko фамилия
        """)
    private static let ids = set(
        """
        id netid userid studentid uid login username user identifier number matriculation \
        matrikelnummer benutzername
        """)
    private static let ofIDs = set(
        "e address adresse dirección electrónico student sis school university roll registration")
    private static let solutions = set(
        """
        solution solutions answer response moves command puzzle task subject attempt try lösung \
        antwort
        """)
    private static let revisions = set("final corrected correction revised updated update version")
    private static let comments = set("comment comments note notes remark remarks date time")
    private static let titles = set(
        """
        homework assignment exercise solutions submissions answers due deadline average total \
        mittelwert gesamtdurchschnitt
        """)
    private static let fillers = set(
        """
        your you my the what is are please enter type write paste here s of and to for full first \
        last given family middle second preferred display best final dein ihr \
        vollständiger vor und de completo complet
        """)

    private static func set(_ words: String) -> Set<String> {
        Set(words.split(separator: " ").map(String.init))
    }
}

extension [Set<String>] {
    fileprivate func contains(containing word: String) -> Bool { contains { $0.contains(word) } }
}
