// A plain `swift build` compiles this module too, and Apple's Command Line Tools lack Testing.
#if canImport(Testing)
    public import Testing

    // The last lines of `scripts/test` count the skipped tests by these comments.
    extension Trait where Self == ConditionTrait {
        /// Skips a slow test in the build of `scripts/run`, and in that of plain `swift test`,
        /// unless `scripts/test` has been asked for particular tests.
        public static var needsOptimizedEngine: Self {
            #if DEBUG
                .enabled(
                    if: LongTests.allowsSlowTests,
                    "too slow without an optimized engine; run scripts/test --all")
            #else
                .enabled(if: true)
            #endif
        }

        /// Skips a test outside the long tier.
        public static var longTier: Self {
            .enabled(if: LongTests.areWanted, "in the long tier; run scripts/test --long")
        }

        /// Skips a test of protocol files on a machine that cannot run them.
        public static var needsPython: Self {
            .enabled(if: Python.isInstalled, "protocol files need Python 3.9 or newer")
        }
    }
#endif
