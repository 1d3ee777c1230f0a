import Engine

/// The legacy models of `--do` lines, such as `kill n3@2 end@9`, which people copy from reports.
///
/// A *model* is a behaviour of earlier releases that has since been corrected. A line that begins
/// with a mark such as `version=0.7.0` gets the models of that release. For an *unmarked* line,
/// `LegacyLineDetector` guesses whether an earlier release has printed it.
extension LegacyModel {
    /// Returns the models that a line needs in order to give the same run as it did in `release`.
    /// `run` is the line's scenario with its commands.
    ///
    /// A model is needed if all of these hold:
    ///
    /// 1. It applies to lines: a flag such as `--legacy-memberlist` selects it, or it may be
    ///    assumed for an unmarked line. The other models are only about sweeps (series of runs).
    /// 2. `release` still behaved in that way.
    /// 3. It would make a difference to this run.
    static func modelsForLine(from release: ReleaseNumber, in run: PlannedRun) -> [LegacyModel] {
        all.filter { model in
            let appliesToLines = model.flag != nil || model.mayBeAssumedWithoutVersion
            let wasStillUncorrected = release <= model.lastRelease
            return appliesToLines && wasStillUncorrected && model.affects(run)
        }
    }
}

extension PlannedRun {
    /// The models that may be assumed for an unmarked line of this run, and would change the run.
    var modelsAssumedWithoutVersion: [LegacyModel] {
        LegacyModel.all.filter { $0.mayBeAssumedWithoutVersion && $0.affects(self) }
    }
}
