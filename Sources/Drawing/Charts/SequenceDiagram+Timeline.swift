import Engine

extension SequenceDiagram {
    /// The vertical positions in the SVG picture of a sequence diagram, in pixels from the top.
    ///
    /// Sendings and arrivals get rows in order of time, so that arrows between nodes slope
    /// downward, and cross where messages overtake each other. Two messages that are sent at 0.1 s
    /// and arrive at 0.2 s take three rows:
    ///
    /// ```
    /// row 0   0.100 s   the first message is sent
    /// row 1   0.100 s   the second message is sent
    ///                   (a gap for the 100 ms in flight)
    /// row 2   0.200 s   both arrive
    /// ```
    ///
    /// Time in which no message is in flight gets no gap.
    struct Timeline {
        /// The y coordinate of the first row.
        static let top = 132.0
        /// The number of rows in a section. The names of the lifelines are repeated above each
        /// section after the first, in `nameRows` rows that are left free for them.
        static let sectionRows = 50
        private static let nameRows = 2
        private static let rowHeight = 15.0
        /// The most space that all gaps take together. The renderer librsvg draws at most 32,767
        /// pixels.
        private static let maxGapsHeight = 12_000.0
        /// The most space that the delay of a message in flight adds below the last row.
        private static let maxDelayHeight = 300.0
        /// The least distance by which the lifelines extend below the lowest arrow.
        private static let lifelineOverhang = 6.0

        /// Entry i is the time of row i.
        let rowTimes: [Instant]
        /// Entry i is the y coordinate of row i.
        let rowYs: [Double]
        /// Entry i is the y coordinate at which the arrow of message i starts.
        let startYs: [Double]
        /// Entry i is the y coordinate at which the arrow of message i ends.
        let endYs: [Double]
        /// The lower end of the lifelines.
        let bottom: Double

        private struct MessageRows {
            var start = 0
            /// The row in which the message arrives or is lost; nil while it is in flight.
            var end: Int?
        }

        /// The sending of a message, or its end, which is its arrival or its loss.
        private struct Event {
            enum Kind {
                case sending
                /// The end of a message in the instant of its sending.
                case immediateEnd
                /// The end of a message that was sent at an earlier instant.
                case laterEnd
            }

            let time: Instant
            let recordIndex: Int
            let kind: Kind

            /// Orders events by time.
            ///
            /// Within one instant, the messages that were sent earlier end first, because their
            /// arrival may have caused the sendings. The sendings follow in order, each directly
            /// before its `immediateEnd`, if it has one.
            func precedes(_ other: Event) -> Bool {
                if time != other.time { return time < other.time }
                if (kind == .laterEnd) != (other.kind == .laterEnd) { return kind == .laterEnd }
                if recordIndex != other.recordIndex { return recordIndex < other.recordIndex }
                return kind == .sending && other.kind == .immediateEnd
            }
        }

        /// Lays out `records`, which are in the order of sending.
        init(_ records: [MessageRecord]) {
            let (messages, times) = Self.assignRows(to: records)
            let gaps = Self.secondsInFlight(of: messages, rowTimes: times)
            let pixelsPerSecond = Self.pixelsPerSecond(sharedBy: gaps)
            let rowYs = Self.rowYs(after: gaps, pixelsPerSecond: pixelsPerSecond)
            let belowLastRow = (rowYs.last ?? Self.top) + Self.rowHeight

            rowTimes = times
            self.rowYs = rowYs
            startYs = messages.map { rowYs[$0.start] }
            endYs = zip(records, messages).map { record, rows -> Double in
                if let end = rows.end { return rowYs[end] }
                // A message in flight ends below the last row, and further below if it is delayed.
                let delay = min(
                    Self.maxDelayHeight, pixelsPerSecond * record.commandedDelay.inSeconds)
                return belowLastRow + delay.rounded()
            }
            bottom = max(endYs.max() ?? 0, belowLastRow) + Self.lifelineOverhang
        }

        /// Returns the scale of the time in flight. `gaps` has the seconds before each row.
        private static func pixelsPerSecond(sharedBy gaps: [Double]) -> Double {
            // Together, the gaps are as high as the rows themselves, plus 8 rows.
            let height = min(maxGapsHeight, rowHeight * Double(gaps.count + 8))
            // The divisor is kept above 0, in case no message takes any time.
            return height / max(1e-6, gaps.reduce(0, +))
        }

        /// Returns the y coordinate of each row, which lies below the earlier rows and the gaps.
        private static func rowYs(after gaps: [Double], pixelsPerSecond: Double) -> [Double] {
            var ys: [Double] = []
            var elapsed = 0.0
            for (row, gap) in gaps.enumerated() {
                elapsed += gap
                let section = row / sectionRows
                let rowsAbove = row + nameRows * section
                let gapsAbove = (pixelsPerSecond * elapsed).rounded()
                ys.append(top + rowHeight * Double(rowsAbove) + gapsAbove)
            }
            return ys
        }

        private static func assignRows(
            to records: [MessageRecord]
        ) -> (messages: [MessageRows], times: [Instant]) {
            var messages = [MessageRows](repeating: MessageRows(), count: records.count)
            var times: [Instant] = []
            var previous: Event?
            for event in events(of: records) {
                // A sending needs a row of its own for its label. The ends of earlier messages have
                // no labels, so those of one instant share a row.
                let sharesRow =
                    event.kind == .laterEnd && previous?.kind == .laterEnd
                    && previous?.time == event.time
                if !sharesRow { times.append(event.time) }
                previous = event

                let row = times.count - 1
                let index = event.recordIndex
                if event.kind == .sending {
                    messages[index].start = row
                    // A client's message takes no time, and starts and ends in one row.
                    if records[index].involvesClient { messages[index].end = row }
                } else {
                    messages[index].end = row
                }
            }
            return (messages, times)
        }

        /// Returns the events in the order of their rows. A client's message has only its sending.
        private static func events(of records: [MessageRecord]) -> [Event] {
            var events: [Event] = []
            for (index, record) in records.enumerated() {
                events.append(Event(time: record.sentAt, recordIndex: index, kind: .sending))

                guard !record.involvesClient, let end = record.endedAt else { continue }
                let kind: Event.Kind = end > record.sentAt ? .laterEnd : .immediateEnd
                events.append(Event(time: end, recordIndex: index, kind: kind))
            }
            events.sort { $0.precedes($1) }
            return events
        }

        /// Returns for each row the seconds since the row above, or 0 if no message is in flight
        /// between the two.
        private static func secondsInFlight(
            of messages: [MessageRows], rowTimes times: [Instant]
        ) -> [Double] {
            var seconds = [Double](repeating: 0, count: times.count)
            for message in messages {
                let lastRow = message.end ?? times.count - 1
                for row in (message.start...lastRow).dropFirst() {
                    seconds[row] = (times[row] - times[row - 1]).inSeconds
                }
            }
            return seconds
        }
    }
}
