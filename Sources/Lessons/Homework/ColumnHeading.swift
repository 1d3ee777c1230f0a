import Lessons

/// A heading in a file of students' homework, classified by its words. It stands above a column of
/// a table, or is a *label* before a colon, as in `Name: Ada`.
///
/// Teachers word their own forms, so "Your full name" and "Nombre" must both be recognized as the
/// heading of the students' names. Most kinds require that all words are known, so that "Name one
/// weakness" and "Student A" are no headings of names.
struct ColumnHeading {
    /// The words in lower case, up to a remark in parentheses: `["full", "name"]` for
    /// `Full name (required)`.
    let words: [String]

    private static var maxLength: Int { 200 }

    init(_ text: String) {
        let start = text.prefix(Self.maxLength)
        // A text such as `(Name)` is kept whole, because no words precede its parenthesis.
        let withoutRemark = start.first == "(" ? start : start.prefix { $0 != "(" }
        words = withoutRemark.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }

    // MARK: Students

    /// True for a name or a part of it, such as "Student" or "First name".
    var isName: Bool { consists(of: Self.names.union(Self.surnames).union(Self.forenames)) }

    /// True for "First name" or "Surname", which another column completes, but not for "First and
    /// last name".
    var isPartOfName: Bool {
        guard isName else { return false }

        let hasForename = hasAny(of: Self.forenames.union(["first", "given", "middle"]))
        let hasSurname = hasAny(of: Self.surnames.union(["last", "family"]))
        return hasForename != hasSurname
    }

    /// True for a question that asks for the name among other things, such as "Name and group".
    var asksForName: Bool {
        // The words of each phrase must follow each other.
        words.contains(["who", "are", "you"]) || words.contains(["your", "name"])
            || words.contains(["full", "name"]) || words.starts(with: ["name", "and"])
    }

    /// True for a heading such as "E-mail address".
    var isEmailAddress: Bool {
        consists(of: ["email", "mail", "correo", "courriel"], allowing: Self.idQualifiers)
    }

    /// True for a login or a student number, such as "NetID" or "Registration number".
    var isID: Bool { consists(of: Self.ids, allowing: Self.idQualifiers) }

    // MARK: Solutions and other text

    /// True for a label of a solution, such as "My answer" or "Puzzle 2".
    var isSolution: Bool {
        hasAny(of: Self.solutions)
            && words.allSatisfy { word in
                Self.solutions.contains(word) || Self.fillers.contains(word) || Int(word) != nil
            }
    }

    /// True for a label of a later attempt, such as "Final" or "Corrected version".
    var isRevision: Bool { !words.isEmpty && words.allSatisfy(Self.revisions.contains) }

    /// True for a column of remarks or dates, such as "Your comments".
    var isComment: Bool { consists(of: Self.comments) }

    /// True for the text of a question, which learning platforms put beside each response:
    /// "Question 1".
    var isQuestion: Bool {
        ["question", "frage", "pregunta"].contains(words.first)
            && words.dropFirst().allSatisfy { $0 == "text" || Int($0) != nil }
    }

    /// True for a column that the teacher fills, such as "Feedback" or "Right answer 1".
    var isFilledByTeacher: Bool {
        if words.first == "feedback" || words.last == "feedback" { return true }

        return words.count > 1
            && ["right", "correct", "sample", "model", "richtige"].contains(words[0])
            && Self.solutions.contains(words[1])
    }

    /// True for text that stands where a student's name could, but is none:
    ///
    /// - a title or a row that sums a table up: "Homework 3", "Overall average", "Points possible";
    /// - headings above a list: "Student name", "Name, Solution".
    var isTitle: Bool {
        if hasAny(of: Self.titles) || words == ["points", "possible"] { return true }

        let isLongNameHeading = words.count > 1 && isName
        if isLongNameHeading { return true }

        return words.first == "name" && hasAny(of: Self.solutions)
    }

    // MARK: Matching words

    private func hasAny(of keywords: Set<String>) -> Bool {
        words.contains(where: keywords.contains)
    }

    /// Returns true if one word is a keyword, and all others are keywords, qualifiers or fillers.
    ///
    /// "Your university login" has the keyword `login`, the qualifier `university`, which only some
    /// kinds of heading allow, and the filler `your`, which all allow.
    private func consists(of keywords: Set<String>, allowing qualifiers: Set<String> = []) -> Bool {
        let stems = words.map(Self.withoutFinalDigit)
        guard stems.contains(where: keywords.contains) else { return false }

        return stems.allSatisfy { stem in
            keywords.contains(stem) || qualifiers.contains(stem) || Self.fillers.contains(stem)
        }
    }

    /// Removes the digit with which Microsoft Forms numbers a repeated heading: "Name2".
    private static func withoutFinalDigit(_ word: String) -> String {
        guard let last = word.last, last.isNumber else { return word }
        return String(word.dropLast())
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
    /// Words that may accompany the keyword of an ID or an e-mail address. "E-mail" has an `e`.
    private static let idQualifiers = set(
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
    /// Words that do not change the kind of a heading, as in "Please enter your name".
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
