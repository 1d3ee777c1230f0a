import Engine
import Lessons

/// The lesson's keys, and their effects on the screen.
extension DashboardState {
    /// Returns the action that `key` stands for in the lesson; nil if there is none.
    func action(for key: Key, in lesson: ChapterState) -> Action? {
        if key == .control("c") { return .quit }
        if lesson.showsHelp { return .lessonHelp }
        if key == "q" { return .quit }
        if let selection = lesson.contents { return action(for: key, at: selection) }
        if let puzzle = lesson.puzzle, let action = action(for: key, at: puzzle) { return action }
        let stage = lesson.stage(at: now)
        switch key {
        case "?": return .lessonHelp
        case .escape where lesson.showsMore: return .lessonMore
        case .enter where lesson.attempts != nil:
            let isSolved = lesson.attempts?.current.isSolved ?? false
            return isSolved && !lesson.isLast ? .lesson(lesson.index + 1) : nil
        case .right, .enter, " ": return .lessonForward
        case .left, .backspace, .pageUp, "p": return .lesson(max(0, lesson.index - 1))
        case .pageDown, "n": return lesson.isLast ? nil : .lesson(lesson.index + 1)
        case .escape, "u": return .popRun
        case "R": return .lesson(lesson.index)
        case "m" where stage == .answered && !lesson.chapter.more.isEmpty: return .lessonMore
        case "m" where stage == .asking: return .lessonMore
        case "c":
            let index = preferences.catalog.lessons.firstIndex { $0.id == lesson.lesson.id }
            return .showContents(ContentsSelection(lesson: index ?? 0))
        case "L": return .lesson(nil)
        case .character(let character) where stage == .asking:
            let choice = (character.wholeNumberValue ?? 0) - 1
            let count = lesson.chapter.question?.choices.count ?? 0
            return (0..<count).contains(choice) ? .answer(choice) : nil
        default: return nil
        }
    }

    /// Returns true if `key` leaves the chapter on the screen, or starts it again.
    func leavesChapter(by key: Key) -> Bool {
        guard lesson != nil else { return false }
        return switch action(for: key) {
        case .popRun?, .lesson?, .openLesson?: true
        default: false
        }
    }

    /// Returns the action of a mouse event in the lesson; nil if there is none.
    func action(for mouse: Mouse, in lesson: ChapterState) -> Action? {
        if lesson.showsHelp { return mouse.action == .press ? .lessonHelp : nil }
        guard mouse.action == .press, mode == .watching else {
            return lesson.puzzle != nil && lesson.contents == nil ? .point(mouse) : nil
        }
        if let key = LessonScreen(state: self, shown: lesson).key(at: mouse.point) {
            return action(for: key, in: lesson)
        }
        guard let selection = lesson.contents else {
            return lesson.puzzle.map { _ in .point(mouse) }
        }
        let clicked = ContentsScreen(state: self, selection: selection).selection(at: mouse.point)
        return clicked.map {
            $0.chapter != nil || $0 == selection ? opening($0) : .showContents($0)
        }
    }

    private func action(for key: Key, at selection: ContentsSelection) -> Action? {
        let lessons = preferences.catalog.lessons
        let shown = lessons[selection.lesson]
        var next = selection
        switch key {
        case .escape, "c": return .showContents(nil)
        case .enter, " ": return opening(selection)
        case .left, "h": next.chapter = nil
        case .right, "l", .control("i"):
            next.chapter = selection.chapter ?? preferences.catalog.progress.resumption(of: shown)
        case .up, "k", .down, "j":
            let step = key == .up || key == "k" ? -1 : 1
            if let chapter = selection.chapter {
                next.chapter = min(max(0, chapter + step), shown.chapters.count - 1)
            } else {
                next.lesson = min(max(0, selection.lesson + step), lessons.count - 1)
            }
        default: return nil
        }
        return .showContents(next)
    }

    private func opening(_ selection: ContentsSelection) -> Action {
        .openLesson(preferences.catalog.lessons[selection.lesson], chapter: selection.chapter)
    }

    /// Returns the action that opens a chapter of the present lesson, or resumes the latest one.
    func opening(chapter index: Int?) -> Action {
        let latest = lesson.map { ($0.lesson, $0.index) } ?? preferences.catalog.resumption
        return .openLesson(latest.0, chapter: index ?? latest.1)
    }

    /// Shows a chapter, or another attempt at its puzzle, from the start of its run.
    mutating func show(_ shown: ChapterState) {
        let scenes = shown.scenes
        reset(nodeCount: scenes[0].scenario.nodeCount)
        lesson = shown
        lesson?.hasEnded = false
        speed = preferences.lessonSpeed ?? shown.speed
        view = ViewKind(rawValue: shown.chapter.view.rawValue) ?? .map
        messageBrowser.scope = .all
        guard scenes.count > 1 else { return }
        let rivals = scenes.dropFirst().map { scene in
            var rival = snapshot
            rival.scenario = scene.scenario
            return rival
        }
        race = Race(names: scenes.map(\.name), rivals: rivals)
    }

    /// Leaves the lesson, and keeps the chapter's cluster running on the main screen.
    mutating func leaveLesson() -> Action? {
        if let race, let scenes = lesson?.scenes {
            return start(race: scenes.map(\.scenario), names: race.names)
        }
        (lesson, linkStart) = (nil, nil)
        notice = "Try anything. \(keys.label(for: .lesson(nil))) opens the lesson again."
        return nil
    }

    /// Goes to the question, then to the answer, then to the next chapter.
    mutating func lessonForward() -> Action? {
        guard let lesson else { return nil }
        switch lesson.stage(at: now) {
        case .watching, .answering:
            return .advance(Waypoint(limit: lesson.stop, resumesPlayback: true))
        case .asking: self.lesson?.answer(nil)
        case .answered: if !lesson.isLast { return opening(chapter: lesson.index + 1) }
        }
        return nil
    }

    mutating func updateLesson() {
        guard let end = lesson?.end else { return }
        let hasEnded = now >= end || isOver
        lesson?.hasEnded = hasEnded
    }

    /// True if the lesson has stopped the clock: at a question, at its end, or behind its contents.
    var isHeldByLesson: Bool {
        guard let lesson else { return false }
        return lesson.contents != nil || [.asking, .answered].contains(lesson.stage(at: now))
    }
}
