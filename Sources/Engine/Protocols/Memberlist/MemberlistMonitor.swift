import Text

/// The observer of memberlist's failure detector. Its headline on the dashboard is the time from
/// a node's crash or pause until all live nodes had declared that node dead.
struct MemberlistMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        guard let detection = cluster.detection else { return ProtocolState() }

        let headline = ProtocolState.Headline(
            "time to detection of \(detection.name)",
            detection.timeUntilAllDeclaredDead.inSeconds.fixed(1), "s",
            notes: [
                "until all had declared it dead",
                "first suspected after \(detection.timeToFirstSuspicion.inSeconds.fixed(1)) s",
            ])
        return ProtocolState(headline: headline)
    }
}
