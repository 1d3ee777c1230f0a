import CAccessList
import Platform
import SystemPackage

/// The two ways in which the finished `.part` file of an `AtomicFile` takes the place of another.
extension LockedFile {
    /// Renames this file to `target`, with the owner, group and mode of any file there.
    ///
    /// Returns false, and leaves the file at `target` alone, if that file must be overwritten
    /// instead: because it has something that a new file would lack, or because it cannot be
    /// replaced, like a file that is mounted into a container.
    func move(to target: String) throws(SystemFailure) -> Bool {
        let earlier = Stat(path: target)
        if let earlier {
            let hasAccessList = unsafe has_access_list(target) || has_access_list(path)
            guard earlier.linkCount == 1, !hasAccessList, adoptOwnerAndMode(of: earlier) else {
                return false
            }
        }

        guard unsafe rename(path, target) == 0 else {
            if earlier == nil { throw SystemFailure.fromErrno }
            return false
        }
        Folder.synchronize(containing: target)
        return true
    }

    /// Returns false if that is not allowed: only root can give a file to another user.
    private func adoptOwnerAndMode(of other: Stat) -> Bool {
        // The owner comes first, so that the mode never applies to the wrong group.
        fchown(descriptor.rawValue, other.userID.rawValue, other.groupID.rawValue) == 0
            && fchmod(descriptor.rawValue, other.permissions.rawValue) == 0
    }

    /// Copies this file's bytes into the existing file at `target`, and flushes them to disk.
    ///
    /// The bytes beyond the end of that file are copied first. So a disk without room for them
    /// leaves the file as it was.
    func overwrite(_ target: String) throws(SystemFailure) {
        var file = try LockedFile(path: target, .writeOnly)
        let earlierLength = file.length
        let overlap = min(earlierLength, length)
        do {
            try copy(overlap..<length, to: file.descriptor)
        } catch {
            try? file.truncate(to: earlierLength)
            throw error
        }

        try copy(0..<overlap, to: file.descriptor)
        try file.truncate(to: length)
        try file.synchronize()
    }

    /// Copies the bytes in `range` to the same offsets in `target`.
    private func copy(_ range: Range<Int64>, to target: FileDescriptor) throws(SystemFailure) {
        try SystemFailure.wrappingErrors { [descriptor] in
            try descriptor.seek(offset: range.lowerBound, from: .start)
            try target.seek(offset: range.lowerBound, from: .start)

            var missingCount = range.count
            while missingCount > 0 {
                let block = try descriptor.readBlock().prefix(missingCount)
                if block.isEmpty { throw Errno.ioError }
                try target.writeAll(block)
                missingCount -= block.count
            }
        }
    }
}
