/// The processor cores of this machine.
package enum Processors {
    /// The number of cores that this process may use; at least 1. It decides how many runs are made
    /// at a time.
    ///
    /// Tools such as `taskset` confine a process to some cores. The job scheduler Slurm does not
    /// always confine a task to the cores that it has granted, so its variables count too.
    package static let usableCount: Int = {
        let onlineCount = sysconf(Int32(_SC_NPROCESSORS_ONLN))
        let limits: [Int?] = [onlineCount, affinityCount, slurmCount]
        return limits.compactMap(\.self).filter { $0 > 0 }.min() ?? 1
    }()

    /// The number of cores in the process's affinity mask; nil on systems other than Linux.
    ///
    /// Swift cannot call `sched_getaffinity`, which the C library declares only with `_GNU_SOURCE`.
    private static var affinityCount: Int? {
        guard let file = unsafe fopen("/proc/self/status", "r") else { return nil }
        defer { unsafe fclose(file) }

        var bytes: [UInt8] = []
        while let byte = unsafe UInt8(exactly: fgetc(file)) { bytes.append(byte) }

        // The mask is hexadecimal, in groups: `Cpus_allowed: 00000000,0000000f`.
        let label = "Cpus_allowed:"
        let lines = String(decoding: bytes, as: UTF8.self).split(separator: "\n")
        guard let line = lines.first(where: { $0.hasPrefix(label) }) else { return nil }
        let digits = line.dropFirst(label.count).compactMap(\.hexDigitValue)
        return digits.reduce(0) { count, digit in count + digit.nonzeroBitCount }
    }

    private static var slurmCount: Int? {
        for variable in ["SLURM_CPUS_PER_TASK", "SLURM_CPUS_ON_NODE"] {
            guard let value = unsafe getenv(variable) else { continue }
            if let count = unsafe Int(String(cString: value)), count > 0 { return count }
        }
        return nil
    }
}
