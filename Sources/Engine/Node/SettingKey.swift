/// A setting that only one dissemination rule has, with its type and its default. It converts
/// between that type and the integer that the rule stores.
package struct SettingKey<Value: RuleValue>: Sendable {
    package let name: String
    let defaultValue: Value

    init(_ name: String, default defaultValue: Value) {
        self.name = name
        self.defaultValue = defaultValue
    }

    /// Returns the stored form of `value` or, if that is nil, of the default.
    func setting(_ value: Value? = nil) -> DisseminationRule.RuleSpecificSetting {
        DisseminationRule.RuleSpecificSetting(
            name: name, value: (value ?? defaultValue).storedValue)
    }
}

/// A value that a rule stores as an integer, so that rules are cheap to copy and compare.
package protocol RuleValue: Equatable, Sendable {
    static func restored(from storedValue: Int) -> Self
    var storedValue: Int { get }
}

extension Int: RuleValue {
    package static func restored(from storedValue: Int) -> Self { storedValue }
    package var storedValue: Int { self }
}

extension Bool: RuleValue {
    package static func restored(from storedValue: Int) -> Self { storedValue != 0 }
    package var storedValue: Int { self ? 1 : 0 }
}

/// A fraction is stored as a whole number of millionths.
extension Double: RuleValue {
    package static func restored(from storedValue: Int) -> Self { Double(storedValue) / 1e6 }
    package var storedValue: Int { Int((self * 1e6).rounded()) }
}

extension TimeSpan: RuleValue {
    package static func restored(from storedValue: Int) -> Self {
        Self(microseconds: Int64(storedValue))
    }
    package var storedValue: Int { Int(microseconds) }
}
