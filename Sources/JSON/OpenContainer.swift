/// An array or an object whose closing bracket a `JSONReader` has not read yet.
struct OpenContainer {
    let isObject: Bool
    /// In an object, the key of the value that is being read.
    var pendingKey = ""
    private(set) var isEmpty = true
    /// The contents so far: `object` if `isObject` is true, and otherwise `elements`.
    private var object = JSONObject()
    private var elements: [JSONValue] = []

    init(isObject: Bool) {
        self.isObject = isObject
    }

    var value: JSONValue { isObject ? .object(object) : .array(elements) }

    mutating func append(_ value: consuming JSONValue) {
        if isEmpty { reserveCapacity() }
        if isObject { object.append(pendingKey, value) } else { elements.append(value) }
        isEmpty = false
    }

    /// Makes room for four values, so that a small container need not grow step by step.
    private mutating func reserveCapacity() {
        if isObject { object.reserveCapacity(4) } else { elements.reserveCapacity(4) }
    }
}
