import Engine
import Testing

struct SetNotationTests {
    @Test(arguments: [
        (99, "{0-2 5 9-10 12}"), (15, "{0-2 5 9-10 12}"), (14, "{0-2 5 … 12}"), (0, "{… 12}"),
    ])
    func `A long set loses its middle`(columns: Int, text: String) {
        #expect(
            [12, 1, 0, 2, 2, 5, 10, 9].map { ValueID($0) }.setNotation(within: columns) == text)
    }

    @Test func `A set and a list of the same values read alike`() {
        var random = RandomStream(seed: 1, purpose: .faults)
        for gapChance in 1...200 {
            let values = (0..<200).filter { _ in random.integer(below: gapChance) > 0 }.map {
                ValueID($0)
            }
            #expect(ValueSet(values).ranges.setNotation() == values.setNotation())
        }
    }
}
