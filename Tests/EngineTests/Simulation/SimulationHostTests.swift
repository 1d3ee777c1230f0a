import TestSupport
import Testing

@testable import Engine

@Suite struct SimulationHostTests {
    private func isObserved(_ host: inout some NodeHost) -> Bool { host.isObserved }

    /// `NodeHost` has a default for this, so the compiler would not miss the simulation's answer.
    /// Without it, a step back on the dashboard runs a protocol file's handlers again.
    @Test(arguments: [false, true])
    func aNodeLearnsWhetherTheDashboardShowsItsRun(isShown: Bool) {
        var simulation = Simulation(Scenario.idle, isTraceMeasured: true, isObserved: isShown)
        #expect(isObserved(&simulation) == isShown)
    }
}
