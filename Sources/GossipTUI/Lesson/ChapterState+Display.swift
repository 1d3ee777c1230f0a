import Drawing
import Engine
import Lessons

/// The way in which the run of a lesson's chapter is shown: its clusters, charts and speed.
///
/// A chapter's file chooses a *view*, such as `spread` or `latency`. An *open* question is one that
/// the user has not yet answered or skipped.
extension ChapterState {
    /// The view that determines which pane is shown beside the chapter's picture.
    ///
    /// `latency` replaces `spread` if the question is about *stable* latency. That is estimated
    /// from the clients' reads, whereas `spread` shows when a value really arrived at each node.
    var paneView: Chapter.View {
        let needsLatencyPane = chapter.view == .spread && latencyMeasure == .stable
        return needsLatencyPane ? .latency : chapter.view
    }

    /// The quantity that the chapter's curves plot: the nodes that a value has reached, or those
    /// that still miss it. The view `missing` switches to the latter once no question is open.
    var curveMeasure: CurveChart.Measure {
        if let chosenCurveMeasure { return chosenCurveMeasure }
        let showsMissingNodes = chapter.view == .missing && !hasOpenQuestion
        return showsMissingNodes ? .missing : .reached
    }

    /// True while counters would give away the answer to the question.
    var hidesCounts: Bool { hasOpenQuestion }

    /// The clusters to show; in a puzzle, the cluster of the current attempt.
    var scenes: [Chapter.Scene] {
        guard let attempts else { return chapter.scenes }
        return [attempts.current.sceneToShow]
    }

    /// The speed that the chapter sets. Otherwise, a speed at which its run takes a few seconds,
    /// but no slower than the speed with which the dashboard opens.
    var speed: Speed {
        if let multiple = chapter.speed { return Speed(multiple: multiple) }
        let slow = Speed.slowMotion(of: end - start)
        return slow.thousandths < Speed.opening.thousandths ? .opening : slow
    }

    /// The wall-clock time in which the run plays up to its next stop.
    var playingTime: Duration {
        // Divide the simulated time by the speed, which is stored in thousandths.
        .microseconds((nextStopTime - start).microseconds * 1_000 / Int64(speed.thousandths))
    }
}
