package import Engine

extension LatencyChart {
    /// The expectations that keep the axes of a *live* histogram steady, while its samples are
    /// still coming in. A sample is a latency of a broadcast value.
    package struct Expectations {
        /// The latency that the axis covers even while all latencies are shorter.
        package var expectedLatency: TimeSpan
        /// The number of samples that a value adds on its way through the cluster.
        let samplesPerValue: Int
        /// The time that a message takes over one link, if the bars should be aligned with its
        /// multiples; otherwise zero.
        package var hopTime = TimeSpan.zero

        package init(expectedLatency: TimeSpan, samplesPerValue: Int) {
            self.expectedLatency = max(.milliseconds(1), expectedLatency)
            self.samplesPerValue = max(1, samplesPerValue)
        }

        /// Returns the end of an axis that covers `maximum`.
        ///
        /// So that the axis seldom changes, it starts at the expected latency and grows in four
        /// steps, by a half and by a third in turn: from 800 ms to 1,200, 1,600, 2,400 and 3,200.
        /// For a still longer `maximum`, as after a partition, it ends exactly there.
        func axisEnd(covering maximum: TimeSpan) -> TimeSpan {
            guard maximum <= expectedLatency * 4 else { return maximum }

            var end = expectedLatency.microseconds
            for step in 1...4 {
                // A near miss, such as 803 ms on an axis of 800, is no reason to grow: the last bar
                // also counts the latencies beyond the axis.
                let margin = end / 60
                if maximum.microseconds <= end + margin { break }

                let growsByHalf = step == 1 || step == 3
                end += growsByHalf ? end / 2 : end / 3
            }
            return .microseconds(end)
        }

        /// Returns the number of samples that a histogram with `count` samples will have once the
        /// present value has arrived. With 25 samples per value, 60 samples will become 75.
        ///
        /// This assumes that values spread one at a time. If several do, the result can be too low.
        func expectedSampleCount(after count: Int) -> Int {
            max(1, (count + samplesPerValue - 1) / samplesPerValue) * samplesPerValue
        }
    }
}
