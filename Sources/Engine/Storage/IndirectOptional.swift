/// An optional property that takes one word, and allocates nothing while it is nil.
///
/// A cluster may have a million nodes, so a member that most of them lack must not be inline.
/// `Indirect` would allocate a box for each nil.
@propertyWrapper
struct IndirectOptional<Wrapped: Sendable>: Sendable {
    /// At most one element. It is optional so that it can be changed in place.
    private var storage: ContiguousArray<Wrapped?> = []

    var wrappedValue: Wrapped? {
        @inline(__always) get { storage.isEmpty ? nil : storage[0] }
        set { storage = newValue == nil ? [] : [newValue] }
        @inline(__always) _modify {
            if storage.isEmpty {
                var value: Wrapped?
                defer { if value != nil { storage = [value] } }
                yield &value
            } else {
                yield &storage[0]
            }
        }
    }

    /// True unless the property is nil. Unlike a comparison with nil, this copies nothing.
    var isPresent: Bool { !storage.isEmpty }
}
