import Drawing
import Testing

@testable import GossipTUI

struct ThemeTests {
    @Test(
        "What must be told apart where it stands together looks different without colour too",
        arguments: [
            [Style.informed, .partlyInformed, .missing, .crashed, .paused],
            [.link, .cut],
            [.useful, .redundant, .repair],
            [.pass, .fail],
            [.plain, .selected],
            [.label, .key],
        ])
    func standsApart(styles: [Style]) {
        for theme in Theme.allCases {
            let looks = Set(styles.map(theme.look))
            #expect(looks.count == styles.count, "\(styles) in \(theme)")
        }
    }

    @Test(arguments: [Theme.terminal, .highContrast, .colorBlind])
    func `Consecutive values differ in colour from each other and from faults`(theme: Theme) {
        let colors = (7...9).map { theme.look(of: .value($0)).color }
        #expect(Set(colors).count == 3 && !colors.contains(theme.look(of: .fail).color))
        #expect((7...9).map { theme.look(of: .value($0, isFaint: true)).color } == colors)
    }

    @Test("Without colour, no style has one")
    func monochrome() {
        for style in Style.allCases {
            #expect(Theme.monochrome.look(of: style).color == nil, "\(style)")
        }
    }

    @Test("High contrast has nothing faint, colour-blind neither red nor green")
    func promises() {
        for style in Style.allCases {
            #expect(!Theme.highContrast.look(of: style).attributes.contains(.dim), "\(style)")
            let color = Theme.colorBlind.look(of: style).color
            #expect(color != .red && color != .green, "\(style)")
        }
    }
}
