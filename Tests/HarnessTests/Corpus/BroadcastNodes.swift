import Engine
import Maelstrom

/// Nodes for the workload `broadcast`.
enum BroadcastNodes {
    /// The programs by their names in the recorded verdicts.
    static var all: [String: ScriptedMachine.Program] {
        [
            "bc-alone": neverReplicates, "bc-keeps-to-itself": neverReplicates, "bc-flood": flood,
            "bc-gossip": gossip, "bc-retry": repeats, "bc-star": star,
            "bc-late-answers": answersLate, "bc-old-reads": showsLate,
            "bc-refuses-but-keeps": refusesButKeeps, "bc-message-back": sendsMessageBack,
            "bc-topology-back": sendsTopologyBack, "bc-texts": givesTexts,
            "bc-twice-in-read": givesTwice,
        ]
    }

    // MARK: Ways to spread values

    /// Right for one node: tells nobody.
    static func neverReplicates(_ node: ScriptedNode) { _ = KnownValues(of: node) }

    /// Right: tells each value to all nodes at once.
    @discardableResult
    static func sendsToAll(_ node: ScriptedNode) -> KnownValues {
        let values = KnownValues(of: node)
        node.on("new") { values.learn($0["value"].number, from: $0.source) }
        values.onNewValue = { value, source in
            if node.others.contains(source) { return }
            for other in node.others {
                node.send(["type": "new", "value": JSONValue(value)], to: other)
            }
        }
        return values
    }

    /// Passes each new value on to its neighbours once. Right as long as no message is lost.
    static func flood(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        node.on("new") { values.learn($0["value"].number, from: $0.source) }
        values.onNewValue = { value, source in
            for neighbor in node.neighbors where neighbor != source {
                node.send(["type": "new", "value": JSONValue(value)], to: neighbor)
            }
        }
    }

    /// Right: tells a random node everything it knows, five times a second.
    static func gossip(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        node.on("all") { message in
            for value in message["values"].numbers { values.learn(value, from: message.source) }
        }
        node.every(.milliseconds(200)) {
            let other = node.others[node.random.integer(below: node.others.count)]
            node.send(["type": "all", "values": .numbers(values.all)], to: other)
        }
    }

    /// Right: tells each neighbour a value until that one has confirmed it.
    static func repeats(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        var owed: [String: Set<Int>] = [:]
        func tell(_ value: Int, to neighbor: String) {
            node.send(["type": "new", "value": JSONValue(value)], to: neighbor)
        }
        values.onNewValue = { value, source in
            for neighbor in node.neighbors where neighbor != source {
                owed[neighbor, default: []].insert(value)
                tell(value, to: neighbor)
            }
        }
        node.on("new") { message in
            values.learn(message["value"].number, from: message.source)
            node.send(["type": "got", "value": message["value"]], to: message.source)
        }
        node.on("got") { owed[$0.source]?.remove($0["value"].number) }
        node.every(.milliseconds(500)) {
            for neighbor in node.neighbors {
                for value in owed[neighbor, default: []].sorted() { tell(value, to: neighbor) }
            }
        }
    }

    /// Right and thrifty: n0 is the hub of a star, and news travels in parcels twice a second.
    static func star(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        var parcel: [Int] = []
        values.onNewValue = { value, source in
            if node.name == "n0" || source != "n0" { parcel.append(value) }
        }
        node.on("parcel") { message in
            for value in message["values"].numbers { values.learn(value, from: message.source) }
        }
        node.every(.milliseconds(500)) {
            if parcel.isEmpty { return }
            for other in node.name == "n0" ? node.others : ["n0"] {
                node.send(["type": "parcel", "values": .numbers(parcel)], to: other)
            }
            parcel = []
        }
    }

    /// Sends the values of its clients to all nodes, once per `interval`. Right as long as no
    /// message is lost.
    static func batches(every interval: TimeSpan) -> ScriptedMachine.Program {
        { node in
            let values = KnownValues(of: node)
            var batch: [Int] = []
            values.onNewValue = { value, source in
                if !node.others.contains(source) { batch.append(value) }
            }
            node.on("batch") { message in
                for value in message["values"].numbers { values.learn(value, from: message.source) }
            }
            node.every(interval) {
                for other in node.others where !batch.isEmpty {
                    node.send(["type": "batch", "values": .numbers(batch)], to: other)
                }
                batch = []
            }
        }
    }

    /// Wrong: tells all nodes everything it knows, but only when a client broadcasts.
    static func repairsOnBroadcast(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        node.on("all") { message in
            for value in message["values"].numbers { values.learn(value, from: message.source) }
        }
        values.onNewValue = { _, source in
            for other in node.others where !node.others.contains(source) {
                node.send(["type": "all", "values": .numbers(values.all)], to: other)
            }
        }
    }

    // MARK: Odd replies

    /// Wrong: n1 answers every fifth broadcast after 6 s, when the client has given up and gone.
    static func answersLate(_ node: ScriptedNode) {
        let values = sendsToAll(node)
        var count = 0
        node.on("broadcast") { request in
            values.learn(request["message"].number, from: request.source)
            count += 1
            let isLate = node.name == "n1" && count % 5 == 0
            node.after(isLate ? .seconds(6) : .zero) { node.reply(to: request) }
        }
    }

    /// Right, but slow to show it: reads leave out the values of the last two seconds.
    static func showsLate(_ node: ScriptedNode) {
        let values = sendsToAll(node)
        let tell = values.onNewValue
        var shown: Set<Int> = []
        values.onNewValue = { value, source in
            tell(value, source)
            node.after(.seconds(2)) { shown.insert(value) }
        }
        node.on("read") { node.reply(to: $0, ["messages": .numbers(shown)]) }
    }

    /// Wrong: refuses every fourth broadcast, but reads show its value all the same.
    static func refusesButKeeps(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        node.on("broadcast") { request in
            values.learn(request["message"].number, from: request.source)
            if values.all.count % 4 == 0 { node.refuse(request) } else { node.reply(to: request) }
        }
    }

    /// Wrong: `broadcast_ok` has the field `message`, as the request has.
    static func sendsMessageBack(_ node: ScriptedNode) {
        sendsToAll(node)
        node.changeReplies { reply, request in
            if request["type"] == "broadcast" { reply["message"] = request["message"] }
        }
    }

    /// Wrong: `topology_ok` has the field `topology`, before the first value.
    static func sendsTopologyBack(_ node: ScriptedNode) {
        neverReplicates(node)
        node.on("topology") { node.reply(to: $0, ["topology": $0["topology"]]) }
    }

    /// Wrong: reads give the values as texts, "7" in place of 7.
    static func givesTexts(_ node: ScriptedNode) {
        let values = KnownValues(of: node)
        node.on("read") { request in
            node.reply(to: request, ["messages": .array(values.all.sorted().map { "\($0)" })])
        }
    }

    /// Wrong, but Maelstrom does not see it: reads give each value twice.
    static func givesTwice(_ node: ScriptedNode) {
        let values = sendsToAll(node)
        node.on("read") { request in
            let list = values.all.sorted().map { JSONValue($0) }
            node.reply(to: request, ["messages": .array(list + list)])
        }
    }
}
