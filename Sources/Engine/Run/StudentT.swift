/// Quantiles of Student's t distribution for 95 % intervals.
enum StudentT {
    /// The 97.5 % quantile of the normal distribution.
    static let normal975 = 1.959963984540054

    /// The 97.5 % quantiles for 1, 2, 3 … degrees of freedom.
    private static let table = [
        12.7062047361747, 4.30265272974946, 3.18244630528371, 2.77644510519779, 2.57058183563632,
        2.44691185114497, 2.36462425159278, 2.30600413520417, 2.26215716279820, 2.22813885198627,
    ]

    /// Returns the 97.5 % quantile for 1 or more degrees of freedom, within 1e-5.
    ///
    /// Beyond the table it uses Fisher's expansion in powers of 1/`degreesOfFreedom` around the
    /// normal quantile (Abramowitz and Stegun, 26.7.5).
    static func quantile975(degreesOfFreedom: Int) -> Double {
        precondition(
            degreesOfFreedom >= 1,
            "Student's t needs 1 degree of freedom or more, not \(degreesOfFreedom)")
        if degreesOfFreedom <= table.count { return table[degreesOfFreedom - 1] }

        let z = normal975
        let square = z * z
        let terms = [
            (square + 1) / 4,
            ((5 * square + 16) * square + 3) / 96,
            (((3 * square + 19) * square + 17) * square - 15) / 384,
            ((((79 * square + 776) * square + 1_482) * square - 1_920) * square - 945) / 92_160,
        ]
        let inverse = 1 / Double(degreesOfFreedom)

        // Horner's rule for terms[0] × inverse + terms[1] × inverse² + …
        return z + z * terms.reversed().reduce(0) { ($0 + $1) * inverse }
    }
}
