import Drawing
import Engine
import Foundation
import TestSupport
import Testing

@testable import GossipTUI

#if canImport(FoundationXML)
    import FoundationXML
#endif

/// Pictures of screens, read as a viewer that leaves the spacing to a monospaced font.
@Suite struct ScreenSVGTests {
    /// Reads the characters of a document, with their places and the times at which they are shown.
    private final class Reader: NSObject, XMLParserDelegate {
        /// The values of an animation, each from a time on.
        private struct Animation {
            let length: Double
            let steps: [(start: Double, isShown: Bool)]

            func isShown(at time: Double) -> Bool {
                let position = time.truncatingRemainder(dividingBy: length) / length
                return steps.last { $0.start <= position }?.isShown ?? false
            }
        }

        private struct Character {
            let x: Int
            let y: Int
            let glyph: Unicode.Scalar
            let animation: Animation?
        }

        private var characters: [Character] = []
        private var animation: Animation?
        /// The number of open groups, including the group of the animation.
        private var depth = 0
        private var run: (x: Int, y: Int, length: Int)?
        private var text = ""

        func parser(
            _ parser: XMLParser, didStartElement name: String, namespaceURI: String?,
            qualifiedName: String?, attributes: [String: String]
        ) {
            let list = { (name: String, separator: Swift.Character) in
                (attributes[name] ?? "").split(separator: separator).compactMap { Double($0) }
            }
            if name == "g" { depth += 1 }
            if name == "animate", let length = Double(attributes["dur"]?.dropLast() ?? "") {
                animation = Animation(
                    length: length,
                    steps: zip(list("keyTimes", ";"), list("values", ";")).map { ($0, $1 == 1) })
            }
            guard name == "text" else { return }
            let (x, y) = (list("x", " "), list("y", " "))
            #expect(x.count == 1 && y.count == 1, "librsvg ignores lists")
            run = (Int(x[0]), Int(y[0]), Int(list("textLength", " ").first ?? 9))
        }

        func parser(_ parser: XMLParser, foundCharacters string: String) {
            if run != nil { text += string }
        }

        func parser(
            _ parser: XMLParser, didEndElement name: String, namespaceURI: String?,
            qualifiedName: String?
        ) {
            if name == "g" { depth -= 1 }
            if depth == 0 { animation = nil }
            guard name == "text", let (x, y, length) = run else { return }
            let glyphs = Array(text.unicodeScalars)
            #expect(length == 9 * glyphs.count && !text.contains("  "))
            for (index, glyph) in glyphs.enumerated() where glyph != " " && glyph != "\u{A0}" {
                // Other characters may come from a font of another width.
                #expect(glyphs.count == 1 || glyph.isASCII || ("─"..."▟").contains(glyph))
                characters.append(
                    Character(x: x + 9 * index, y: y, glyph: glyph, animation: animation))
            }
            (run, text) = (nil, "")
        }

        /// Returns the text on the screen at `time`, one line per row.
        func screen(at time: Double = 0) -> String {
            var rows: [[Unicode.Scalar]] = []
            for character in characters where character.animation?.isShown(at: time) ?? true {
                let (column, row) = (character.x / 9, character.y / 17)
                while rows.count <= row { rows.append([]) }
                while rows[row].count <= column { rows[row].append(" ") }
                #expect(rows[row][column] == " ", "two characters at one place")
                rows[row][column] = character.glyph
            }
            return rows.map { String(String.UnicodeScalarView($0)) }.joined(separator: "\n")
        }
    }

    private func read(_ picture: ScreenSVG) throws -> Reader {
        let reader = Reader()
        let parser = XMLParser(data: Data(picture.text.utf8))
        parser.delegate = reader
        try #require(parser.parse())
        return reader
    }

    /// Compares two screens without blanks at the ends of lines and without empty last lines.
    private func isSame(_ one: String, _ other: String) -> Bool {
        let lines = [one, other].map { text in
            var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
                String(line).replacing(/\ +$/, with: "")
            }
            while lines.last?.isEmpty ?? false { lines.removeLast() }
            return lines
        }
        return lines[0] == lines[1]
    }

    @Test(.needsOptimizedEngine, arguments: Theme.allCases)
    func theTextIsThatOfTheScreen(theme: Theme) throws {
        for glyphs in GlyphSet.allCases {
            var state = Scene.state(Scene.busy(), columns: 120, rows: 40)
            state.preferences.glyphs = glyphs
            let canvas = render(state)
            #expect(isSame(try read(ScreenSVG(canvas, in: theme)).screen(), canvas.text))
        }
    }

    @Test func anEmptyScreenIsAPictureToo() throws {
        for (columns, rows) in [(0, 0), (1, 1), (500, 200)] {
            let picture = ScreenSVG(Canvas(columns: columns, rows: rows), in: .terminal)
            #expect(try read(picture).screen().isEmpty)
        }
    }

    @Test func everyScreenPlaysAtItsTimeAndAllBeginAgain() throws {
        var random = RandomStream(seed: 9, purpose: .workload)
        var shown: [String] = []
        var picture: ScreenSVG?
        for step in 0..<40 {
            let isLarge = step / 10 % 2 == 1
            let canvas = Canvas.random(
                &random, columns: isLarge ? 60 : 40, rows: isLarge ? 20 : 12)
            let theme = step < 35 ? Theme.terminal : .monochrome
            let time = 3 + Double(step) / 2
            picture?.add(canvas, in: theme, at: time)
            picture = picture ?? ScreenSVG(canvas, in: theme, at: time)
            shown.append(canvas.text)
        }
        let reader = try read(#require(picture))
        // The last screen stays for two seconds.
        let length = 39.0 / 2 + 2
        for (step, text) in shown.enumerated() {
            let time = Double(step) / 2 + 0.1
            #expect(isSame(reader.screen(at: time), text), "at \(time)")
            #expect(isSame(reader.screen(at: time + length), text), "at \(time) the second time")
        }
        #expect(isSame(reader.screen(at: length - 0.1), shown[39]))
    }

    @Test(.needsOptimizedEngine)
    func aBusyMinuteHasFewerFramesAndEndsWithTheLastScreen() throws {
        var random = RandomStream(seed: 10, purpose: .workload)
        var canvas = Canvas.random(&random, columns: 120, rows: 40, glyphCount: 9_000)
        var picture = ScreenSVG(canvas, in: .terminal)
        for step in 1...450 {
            canvas = Canvas.random(&random, columns: 120, rows: 40, glyphCount: 9_000)
            picture.add(canvas, in: .terminal, at: Double(step) / 30)
        }
        #expect(picture.text.utf8.count < 1_000_000)
        #expect(isSame(try read(picture).screen(at: 16), canvas.text))
    }

    @Test func theCommandTakesThePlaceOfTheKeysHoweverLongItIs() {
        let screen = render(Scene.state(Scene.busy(), columns: 40, rows: 12))
        let command = "gossip-tui --do '" + String(repeating: "cut@1.5 ", count: 12) + "end@9'"
        let picture = ScreenSVG(screen, in: .terminal, command: command).text
        let words = picture.filter { !$0.isWhitespace }
        #expect(words.contains("GossipTUI") && !words.contains("quit"))
        // Drawn, and in the title.
        #expect(words.ranges(of: "cut@1.5").count == 24)
    }
}
