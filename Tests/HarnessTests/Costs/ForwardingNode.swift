import Engine
import Maelstrom

/// A broadcast node that floods single values, in one of the many ways in which people write that.
struct ForwardingNode: Sendable {
    /// The copies of known values that the node forwards.
    enum KnownCopies: Sendable {
        case none, all
        /// To the neighbours that have not acknowledged the value.
        case unconfirmed
        /// Those that have made fewer hops than this.
        case withinHops(Int)
        /// To the neighbours that the copy has not visited.
        case unvisited
    }

    enum Retries: Sendable {
        case never
        /// Each message has a timer of its own.
        case after(TimeSpan)
        /// One timer resends all that is unacknowledged.
        case every(TimeSpan)
    }

    var answersLast = false
    var callsInTurn = false
    /// The time after which the node stops waiting for a reply; nil if it waits for ever.
    var patience: TimeSpan?
    var dropsRequestsWhileWaiting = false
    var knownCopies = KnownCopies.none
    var sendsBack = false
    var acknowledges = true
    var retries = Retries.never
    var isStar = false
    /// The key of the value in the messages between nodes.
    var key = "message"

    func program(_ node: ScriptedNode) {
        var values: Set<Int> = []
        var confirmed: [String: Set<Int>] = [:]
        var resends: [Int: () -> Void] = [:]
        var callCount = 0

        func call(_ peer: String, _ body: JSONObject, then finish: @escaping () -> Void) {
            callCount += 1
            let number = callCount
            var isWaiting = true
            func stopWaiting() {
                guard isWaiting else { return }
                isWaiting = false
                finish()
            }
            if let patience { node.after(patience, stopWaiting) }

            func attempt() {
                guard resends[number] != nil else { return }
                node.ask(peer, body) { _ in
                    confirmed[peer, default: []].insert(body[key]?.number ?? 0)
                    resends[number] = nil
                    stopWaiting()
                }
                if case .after(let timeout) = retries { node.after(timeout, attempt) }
            }
            resends[number] = attempt
            attempt()
        }

        func call(_ peers: [String], _ body: JSONObject, then finish: @escaping () -> Void) {
            guard let first = peers.first else { return finish() }
            if callsInTurn {
                return call(first, body) { call(Array(peers.dropFirst()), body, then: finish) }
            }
            var openCount = peers.count
            for peer in peers {
                call(peer, body) {
                    openCount -= 1
                    if openCount == 0 { finish() }
                }
            }
        }

        func handle(_ request: ScriptedNode.Message, value: Int) {
            if dropsRequestsWhileWaiting && !resends.isEmpty { return }

            let isNew = values.insert(value).inserted
            let visited = request["visited"].list + [.string(node.name)]
            let receivers = neighbors(of: node).filter { peer in
                guard sendsBack || peer != request.source else { return false }
                return switch knownCopies {
                case .none: isNew
                case .all: true
                case .unconfirmed: !confirmed[peer, default: []].contains(value)
                case .withinHops(let limit): isNew || visited.count <= limit
                case .unvisited: !visited.contains(.string(peer))
                }
            }

            let needsReply = acknowledges || !node.others.contains(request.source)
            if needsReply && !answersLast { node.reply(to: request) }
            call(receivers, ["type": "gossip", key: JSONValue(value), "visited": .array(visited)]) {
                if answersLast { node.reply(to: request) }
            }
        }

        node.on("broadcast") { handle($0, value: $0["message"].number) }
        node.on("gossip") { handle($0, value: $0[key].number) }
        node.on("read") { node.reply(to: $0, ["messages": .numbers(values)]) }

        guard case .every(let interval) = retries else { return }
        let phase = Int64.random(in: 0..<interval.microseconds, using: &node.random)
        node.after(.microseconds(phase)) { [unowned node] in
            node.every(interval) { for number in resends.keys.sorted() { resends[number]?() } }
        }
    }

    private func neighbors(of node: ScriptedNode) -> [String] {
        guard isStar else { return node.neighbors }
        return node.name == "n0" ? node.others : ["n0"]
    }
}
