import Foundation
import Testing

@testable import Drawing

/// The colours of arrival times, as people see them.
struct ArrivalColorTests {
    /// Eyes with all three receptors, and those without the one for red or for green: the factors
    /// for linear red, green and blue.
    ///
    /// Machado, Oliveira and Fernandes, "A physiologically-based model for simulation of color
    /// vision deficiency", 2009, table 1.
    private static let eyes: [[[Double]]] = [
        [[1, 0, 0], [0, 1, 0], [0, 0, 1]],
        [
            [0.152286, 1.052583, -0.204868], [0.114503, 0.786281, 0.099216],
            [-0.003882, -0.048116, 1.051998],
        ],
        [
            [0.367322, 0.860646, -0.227968], [0.280085, 0.672501, 0.047413],
            [-0.011820, 0.042940, 0.968881],
        ],
    ]

    /// Returns the place of a colour in CIELAB, in which distances are about as large as they seem.
    private func place(of hexadecimal: String, seenBy eye: [[Double]]) throws -> [Double] {
        let code = try #require(Int(hexadecimal.dropFirst(), radix: 16))
        let linear = [code >> 16, (code >> 8) & 255, code & 255].map(Self.brightness)
        func sum(_ factors: [Double], _ parts: [Double]) -> Double {
            zip(factors, parts).map(*).reduce(0, +)
        }
        let seen = eye.map { min(1, max(0, sum($0, linear))) }
        let sums: [Double] = [
            sum([0.4339, 0.3762, 0.1899], seen), sum([0.2127, 0.7152, 0.0722], seen),
            sum([0.0178, 0.1095, 0.8730], seen),
        ]
        let white = sums.map { $0 > 0.008856 ? cbrt($0) : 7.787 * $0 + 0.137931 }
        return [
            116 * white[1] - 16, 500 * (white[0] - white[1]), 200 * (white[1] - white[2]),
        ]
    }

    /// Returns the brightness that the part of a colour stands for.
    private static func brightness(ofPart part: Int) -> Double {
        let share = Double(part) / 255
        if share <= 0.04045 { return share / 12.92 }
        let base = (share + 0.055) / 1.055
        return pow(base, 2.4)
    }

    private func distance(_ one: String, _ other: String) throws -> Double {
        try Self.eyes.map { eye in
            let coordinates = try [one, other].map { try place(of: $0, seenBy: eye) }
            return zip(coordinates[0], coordinates[1]).map { ($0 - $1) * ($0 - $1) }.reduce(0, +)
                .squareRoot()
        }.min() ?? 0
    }

    @Test func `Late colours differ from each other and from early ones for everybody`() throws {
        for (place, late) in ArrivalColor.late.enumerated() {
            for other in ArrivalColor.onTime + ArrivalColor.late[..<place] {
                #expect(try distance(late.hexadecimal, other.hexadecimal) > 15, "\(late) \(other)")
            }
        }
    }

    @Test(arguments: ["#000000", "#14161b", "#ffffff", "#fdf6e3"])
    func `No colour looks like the terminal background`(ground: String) throws {
        for color in ArrivalColor.all {
            #expect(try distance(color.hexadecimal, ground) > 20, "\(color)")
        }
    }

    @Test func `Colours go from bright to dark in both parts`() throws {
        for part in [ArrivalColor.onTime, ArrivalColor.late] {
            let brightness = try part.map { try place(of: $0.hexadecimal, seenBy: Self.eyes[0])[0] }
            #expect(zip(brightness, brightness.dropFirst()).allSatisfy { $0 > $1 + 5 })
        }
    }

    @Test func `The darkest colour can still be seen on a projector`() throws {
        func brightness(_ color: String) throws -> Double {
            let code = try #require(Int(color.dropFirst(), radix: 16))
            let parts = [code >> 16, (code >> 8) & 255, code & 255].map(Self.brightness)
            return zip([0.2126, 0.7152, 0.0722], parts).map(*).reduce(0, +)
        }
        for color in ArrivalColor.all {
            // The least contrast of graphics after the Web Content Accessibility Guidelines.
            #expect(try (brightness(color.hexadecimal) + 0.05) / 0.05 > 3, "\(color)")
        }
    }

    @Test func `Terminals with few colours show three backgrounds for either part, in order`() {
        for part in [ArrivalColor.onTime, ArrivalColor.late] {
            #expect(
                Set(part.map(\.ansiNumber)).count == 1 && Set(part.map(\.dotDensity)) == [0, 1, 2])
            #expect(part.map(\.dotDensity) == part.map(\.dotDensity).sorted())
        }
        // Red stands for faults, green for success, and black and white are grounds.
        #expect(Set(ArrivalColor.all.map(\.ansiNumber)).isDisjoint(with: [0, 1, 2, 7]))
    }
}
