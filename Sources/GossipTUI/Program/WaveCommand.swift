import ArgumentParser
import Engine

/// `gossip-tui wave`: values that flood a thousand nodes, and a partition that stops them.
struct WaveCommand: FirstWordCommand {
    static let word = "wave"

    static func command(called name: String) -> CommandConfiguration {
        CommandConfiguration(
            commandName: name, abstract: "Watch values flood a thousand nodes.",
            discussion: """
                The network is partitioned from 6 s to 14 s. After that, p partitions it again.
                """)
    }

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @OptionGroup(title: "Output without a terminal") var output: PrintOptions

    func run() throws {
        let configuration = try screen.configuration(readsDefaultFile: !output.isRequested)
        let run = ClusterRun(Intro.wave)
        if try output.printIfRequested(run, speed: .realTime, configuration) { return }

        try screen.openDashboard(on: run, speed: .realTime, configuration) { model in
            // The dashboard's action for the wave starts the same scene, and adds a notice.
            model.replaceInitialRun(with: .run(.openThousandNodes), speed: configuration.speed)
        }
    }
}
