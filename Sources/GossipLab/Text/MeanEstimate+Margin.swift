import Engine

extension MeanEstimate {
    /// Half the width of the 95 % confidence interval, such as 2 for 8 to 12; nil if the estimate
    /// has no interval.
    var marginOfError: Double? { interval.map { ($0.upperBound - $0.lowerBound) / 2 } }
}
