import TestSupport
import Testing

extension Trait where Self == ConditionTrait {
    /// Skips a test of protocol files on a machine that cannot run them.
    static var needsPython: Self {
        .enabled(if: Python.isInstalled, "protocol files need Python 3.9 or newer")
    }
}
