import Platform

extension Array where Element == String {
    /// Calls `body` with the words as the `argv` of a C program: C strings, and then a null
    /// pointer. The pointers are valid only during the call.
    func withCArguments<Value>(_ body: ([UnsafeMutablePointer<CChar>?]) -> Value) -> Value {
        var arguments = unsafe map { unsafe strdup($0) }
        unsafe arguments.append(nil)
        defer { unsafe arguments.forEach { unsafe free($0) } }
        return unsafe body(arguments)
    }
}
