import Files
import Platform

/// The character encoding of the terminal.
enum TerminalEncoding {
    /// Returns true if the terminal takes UTF-8, and sets the process's encoding, which curses
    /// needs.
    ///
    /// Over ssh and in containers, the locale is often not installed, so its name decides. A locale
    /// without an encoding, such as C, counts as UTF-8 if the system has a UTF-8 locale. Inside
    /// screen or tmux it does not, because they then garble UTF-8.
    static func adoptsUTF8() -> Bool {
        if unsafe setlocale(LC_CTYPE, "") != nil {
            if encoding == "UTF-8" { return true }
            // The names of the C locale's encoding in glibc and on Darwin.
            guard ["ANSI_X3.4-1968", "US-ASCII"].contains(encoding) else { return false }
        }
        // The locale is adopted in any case, since the user may ask for Unicode.
        return adoptsFallbackLocale() && !namesOtherEncoding && !isInASCIIMultiplexer
    }

    /// The name of the user's locale in lower case, such as `de_de.iso-8859-15@euro`.
    private static var localeName: String {
        (["LC_ALL", "LC_CTYPE", "LANG"].compactMap(Environment.value).first ?? "").lowercased()
    }

    /// True if the name of the locale has an encoding, and that is not UTF-8.
    private static var namesOtherEncoding: Bool {
        localeName.contains(".") && !localeName.contains("utf")
    }

    /// True inside screen or tmux, given a locale without an encoding. For tmux, the name of a
    /// UTF-8 locale is enough, even if that is not installed.
    private static var isInASCIIMultiplexer: Bool {
        if Environment.value(of: "STY") != nil { return true }

        let type = Environment.value(of: "TERM") ?? ""
        let isInside =
            Environment.value(of: "TMUX") != nil || type.hasPrefix("screen")
            || type.hasPrefix("tmux")
        return isInside && !localeName.contains("utf")
    }

    private static func adoptsFallbackLocale() -> Bool {
        for name in ["C.UTF-8", "en_US.UTF-8", "UTF-8"]
        where unsafe setlocale(LC_CTYPE, name) != nil && encoding == "UTF-8" { return true }
        return adoptsOwnLocale()
    }

    /// Adopts the locale that is installed with the program, for systems that have none at all.
    private static func adoptsOwnLocale() -> Bool {
        // Two path components above the program, which is in `bin`.
        let folder = FileIdentity.resolved("/proc/self/exe").split(separator: "/").dropLast(2)
        let previous = Environment.value(of: "LOCPATH")
        Environment.set(
            "LOCPATH", to: "/\((folder + ["share/gossip-tui/locale"]).joined(separator: "/"))")
        defer { Environment.set("LOCPATH", to: previous) }
        return unsafe setlocale(LC_CTYPE, "C.UTF-8") != nil && encoding == "UTF-8"
    }

    /// The name of the adopted encoding.
    private static var encoding: String {
        unsafe nl_langinfo(nl_item(CODESET)).map { unsafe String(cString: $0) } ?? ""
    }
}
