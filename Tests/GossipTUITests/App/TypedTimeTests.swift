import ArgumentParser
import Engine
import Formats
import Testing

@testable import GossipTUI

struct TypedTimeTests {
    @Test(arguments: [
        ("3", 3_000), ("8.2", 8_200), ("3s", 3_000), ("50ms", 50), ("0", 0), ("1:08", 68_000),
        ("1:08.20", 68_200), ("0:3", 3_000),
    ])
    func aMomentMayLackItsUnit(text: String, milliseconds: Int64) throws {
        #expect(try Instant(text: text) == .zero + .milliseconds(milliseconds))
    }

    @Test(arguments: ["", "s", "3y", "1:3m", "1:60", "1:", ":3", "-1", "3 3", "x", "2000000"])
    func anythingElseIsNoMoment(text: String) {
        #expect {
            try Instant(text: text)
        } throws: { "\($0)".contains("'\(text)' is not a moment: write seconds, such as 8.2") }
    }

    @Test func aStepMayLackItsUnitToo() throws {
        #expect(try StepUnit(text: "2") == .time(.seconds(2)))
        #expect(try StepUnit(text: "batch") == .batch)
        #expect(throws: ValidationError.self) { try StepUnit(text: "0") }
    }
}
