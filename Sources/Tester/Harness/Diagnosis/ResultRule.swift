import Checkers

/// The rules that name the cause of a wrong sum, identifier, offset, register or transaction, in
/// the order in which they are tried.
///
/// `mistake(by:)` maps each case to the method of `Diagnosis` that implements and describes it. A
/// rule reports a mistake only if the run shows evidence of the cause beside the symptom. For each
/// rule, `ResultRuleTests` has a node with the bug, and a node whose similar symptom has another
/// cause. *CAS* stands for compare-and-set.
enum ResultRule: CaseIterable {
    // Unique IDs.
    case sameIDSequences, idsReusedAfterRestart, roundedIDs, timestampOnlyIDs

    // Counters that nodes replicate themselves, and then those in a key-value service.
    case lostDeltas, reorderedSums, doubleCounting, maxMerge
    case lostUpdate, casAppliedTwice, acknowledgedFailedCAS, staleStoreRead

    // Kafka-style logs.
    case negativeOffset, swappedPairs, shiftedOffset, wrongPollStart, wrongPollOrder
    case uncoordinatedOffsets, racingOffsets

    // Registers and transactions.
    case changedValueType, prependedElements, sharedRegister, ignoredComparison, nonAtomicCAS
    case divergentReplicas, staleLocalRead
    case echoedTransaction, keyReportedMissing, spuriousCASFailure

    /// Returns true if the rule is tried on a run with this verdict of the checker. Most rules
    /// explain why the checker has not accepted a run, so they are not tried on a valid one.
    fileprivate func isTried(isRunValid: Bool) -> Bool {
        switch self {
        // Under a weak consistency model, a checker may accept nodes that only echo transactions.
        case .echoedTransaction: true
        // These rules are about refused requests. A checker ignores refused requests, so they do
        // not explain why it has rejected a run.
        case .keyReportedMissing, .spuriousCASFailure: isRunValid
        default: !isRunValid
        }
    }
}

extension Diagnosis {
    func causeOfWrongResult() -> Mistake? {
        for rule in ResultRule.allCases {
            if let mistake = mistake(by: rule) { return mistake }
        }
        return nil
    }

    func mistake(by rule: ResultRule) -> Mistake? {
        // The log of a long run lacks the oldest messages, and these might contradict the rule.
        guard trafficLog.isComplete else { return nil }

        let hasCheckerAccepted = findings.validity == .valid
        guard rule.isTried(isRunValid: hasCheckerAccepted) else { return nil }

        switch rule {
        case .sameIDSequences: return findSameIDSequences()
        case .idsReusedAfterRestart: return findIDsReusedAfterRestart()
        case .roundedIDs: return findRoundedIDs()
        case .timestampOnlyIDs: return findTimestampOnlyIDs()
        case .lostDeltas: return findLostDeltas()
        case .reorderedSums: return findReorderedSums()
        case .doubleCounting: return findDoubleCounting()
        case .maxMerge: return findMergeByMaximum()
        case .lostUpdate: return findLostUpdate()
        case .casAppliedTwice: return findCASAppliedTwice()
        case .acknowledgedFailedCAS: return findAcknowledgedFailedCAS()
        case .staleStoreRead: return findStaleStoreRead()
        case .negativeOffset: return findNegativeOffset()
        case .swappedPairs: return findSwappedPollPairs()
        case .shiftedOffset: return findShiftedOffsets()
        case .wrongPollStart: return findWrongPollStart()
        case .wrongPollOrder: return findWrongPollOrder()
        case .uncoordinatedOffsets: return findUncoordinatedOffsets()
        case .racingOffsets: return findRacingOffsets()
        case .changedValueType: return findChangedValueType()
        case .prependedElements: return findPrependedElements()
        case .sharedRegister: return findRegisterSharedByKeys()
        case .ignoredComparison: return findIgnoredCASComparison()
        case .nonAtomicCAS: return findNonAtomicCAS()
        case .divergentReplicas: return findDivergentReplicas()
        case .staleLocalRead: return findStaleLocalRead()
        case .echoedTransaction: return findEchoedTransaction()
        case .keyReportedMissing: return findKeyReportedMissing()
        case .spuriousCASFailure: return findSpuriousCASFailure()
        }
    }
}
