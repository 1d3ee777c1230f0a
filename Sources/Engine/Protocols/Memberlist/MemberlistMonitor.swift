import Text

/// The observer of the failure detector, whose result is the time to detection.
struct MemberlistMonitor: ProtocolMonitor {
    func state(of cluster: MonitoredCluster) -> ProtocolState {
        guard let detection = cluster.detection else { return ProtocolState() }
        let headline = ProtocolState.Headline(
            "time to detection of \(detection.name)", detection.lastVerdict.inSeconds.fixed(1), "s",
            notes: [
                "until all had declared it dead",
                "first suspected after \(detection.firstSuspicion.inSeconds.fixed(1)) s",
            ])
        return ProtocolState(headline: headline)
    }
}
