import Files
import Platform

/// The choice between UTF-8 and ASCII for the terminal, which `Terminal` makes when it opens.
///
/// The choice follows the user's locale, such as `LANG=de_DE.UTF-8`.
enum TerminalEncoding {
    /// Returns true if the terminal takes UTF-8, and sets the process's encoding, which curses
    /// needs.
    ///
    /// Over ssh and in containers, the locale is often not installed, so its name decides. A locale
    /// without an encoding, such as C, counts as UTF-8 if the system has a UTF-8 locale. Inside
    /// screen or tmux it does not, because they then garble UTF-8.
    static func adoptsUTF8() -> Bool {
        let isLocaleInstalled = unsafe setlocale(LC_CTYPE, "") != nil
        if isLocaleInstalled {
            if encoding == "UTF-8" { return true }

            // The names of the C locale's encoding in glibc and on Darwin.
            let isCLocale = ["ANSI_X3.4-1968", "US-ASCII"].contains(encoding)
            guard isCLocale else { return false }
        }

        // A UTF-8 locale is adopted even if the answer is false, since the user may ask for Unicode
        // with an option.
        guard adoptsFallbackLocale() else { return false }
        return !namesOtherEncoding && !isInASCIIMultiplexer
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
        let isInScreen = Environment.value(of: "STY") != nil
        if isInScreen { return true }

        let type = Environment.value(of: "TERM") ?? ""
        let isInside =
            Environment.value(of: "TMUX") != nil || type.hasPrefix("screen")
            || type.hasPrefix("tmux")
        return isInside && !localeName.contains("utf")
    }

    /// Sets the process's locale to any UTF-8 locale. Returns false if there is none.
    private static func adoptsFallbackLocale() -> Bool {
        for name in ["C.UTF-8", "en_US.UTF-8", "UTF-8"] {
            if unsafe setlocale(LC_CTYPE, name) != nil && encoding == "UTF-8" { return true }
        }
        return adoptsOwnLocale()
    }

    /// Adopts the locale that is installed with the program, for systems that have none at all.
    private static func adoptsOwnLocale() -> Bool {
        // Two path components above the program, which is in `bin`.
        let prefix = FileIdentity.resolved("/proc/self/exe").split(separator: "/").dropLast(2)
        let localeFolder = "/" + (prefix + ["share/gossip-tui/locale"]).joined(separator: "/")

        // `LOCPATH` tells the C library where to look for locales.
        let previous = Environment.value(of: "LOCPATH")
        Environment.set("LOCPATH", to: localeFolder)
        defer { Environment.set("LOCPATH", to: previous) }
        return unsafe setlocale(LC_CTYPE, "C.UTF-8") != nil && encoding == "UTF-8"
    }

    /// The name of the adopted encoding.
    private static var encoding: String {
        unsafe nl_langinfo(nl_item(CODESET)).map { unsafe String(cString: $0) } ?? ""
    }
}
