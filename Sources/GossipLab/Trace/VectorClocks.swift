import Engine

/// The vector clocks of the nodes (Fidge and Mattern), and of the messages in flight.
///
/// A vector clock counts, for each node, the events of that node that may have influenced its
/// owner. A message carries its sender's clock, and the receiver takes the maximum of each entry:
/// if n3 sends a message as its third event, the receiver's entry for n3 becomes at least 3.
struct VectorClocks {
    private struct InFlightClock {
        let clock: [Int]
        var copyCount = 1
    }

    /// `clocks[i][j]` is the number of events of node j that node i can know of; `clocks[i][i]`
    /// counts all events of node i.
    private var clocks: [[Int]]
    private var inFlight: [Int: InFlightClock] = [:]

    init(nodeCount: Int) {
        clocks = Array(repeating: Array(repeating: 0, count: nodeCount), count: nodeCount)
    }

    mutating func tick(_ node: NodeID) {
        clocks[node.index][node.index] += 1
    }

    mutating func send(_ message: Message) {
        tick(message.source)
        inFlight[message.number] = InFlightClock(clock: clocks[message.source.index])
    }

    /// Counts the arrival of a copy of a message as an event of its receiver.
    mutating func receive(_ message: Message) {
        let receiver = message.destination.index
        if let pending = inFlight[message.number] {
            for (other, count) in pending.clock.enumerated() where count > clocks[receiver][other] {
                clocks[receiver][other] = count
            }
        }

        tick(message.destination)
        removeCopy(of: message)
    }

    /// Adds a copy of the message; this is not an event at any node. Does nothing if no copy is
    /// in flight.
    mutating func duplicate(_ message: Message) {
        inFlight[message.number]?.copyCount += 1
    }

    /// Removes a copy of the message that has arrived or was dropped. No clock advances.
    mutating func removeCopy(of message: Message) {
        guard var pending = inFlight[message.number] else { return }
        pending.copyCount -= 1
        inFlight[message.number] = pending.copyCount > 0 ? pending : nil
    }

    /// Appends the clock of `node` as a JSON object, with its own entry first and without zero
    /// entries: `{"n4":2,"n3":3}`. `hosts` are the names of the nodes.
    func write(_ node: NodeID, hosts: [String], into bytes: inout [UInt8]) {
        let clock = clocks[node.index]
        bytes += "{\"\(hosts[node.index])\":\(clock[node.index])".utf8
        for (other, count) in clock.enumerated() where other != node.index && count > 0 {
            bytes += ",\"\(hosts[other])\":\(count)".utf8
        }
        bytes.append(UInt8(ascii: "}"))
    }
}
