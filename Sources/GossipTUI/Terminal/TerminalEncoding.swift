import Files
import Platform

/// The choice between UTF-8 and ASCII for the terminal. It follows the user's locale, such as
/// `LANG=de_DE.UTF-8`.
enum TerminalEncoding {
    case utf8
    case ascii

    /// Sets the process's locale, which curses needs, and returns the encoding for the terminal.
    static func setUpLocale() -> TerminalEncoding {
        // 1. An installed locale states its encoding. The C locale is the exception: it is also
        // what a user gets who has chosen none.
        let isLocaleInstalled = unsafe setlocale(LC_CTYPE, "") != nil
        if isLocaleInstalled {
            if codeset == "UTF-8" { return .utf8 }

            // The names of the C locale's encoding in glibc and on Darwin.
            let isCLocale = ["ANSI_X3.4-1968", "US-ASCII"].contains(codeset)
            guard isCLocale else { return .ascii }
        }

        // 2. The locale is C, or it is not installed, as is common over ssh and in containers.
        // Switch to any UTF-8 locale. That is useful even if step 3 chooses ASCII, because the user
        // may ask for Unicode with an option.
        guard switchToUTF8Locale() else { return .ascii }

        // 3. Assume UTF-8, unless the environment speaks against it.
        return namesOtherEncoding || isInASCIIMultiplexer ? .ascii : .utf8
    }

    /// The name of the user's locale in lower case, such as `de_de.iso-8859-15@euro`.
    private static var localeName: String {
        (["LC_ALL", "LC_CTYPE", "LANG"].compactMap(Environment.value).first ?? "").lowercased()
    }

    /// True if the name of the locale has an encoding, and that is not UTF-8.
    private static var namesOtherEncoding: Bool {
        localeName.contains(".") && !localeName.contains("utf")
    }

    /// True if the program seems to run inside a terminal multiplexer that would garble UTF-8.
    ///
    /// This is asked only if the user's locale is C or is not installed. With such a locale, GNU
    /// screen usually garbles UTF-8. Tmux goes by the locale's name, and so passes UTF-8 on if that
    /// name says UTF-8.
    private static var isInASCIIMultiplexer: Bool {
        // GNU screen sets `STY`.
        let isInScreen = Environment.value(of: "STY") != nil
        if isInScreen { return true }

        // `TERM=screen` does not identify GNU screen, because tmux uses that value too. So without
        // `STY`, apply the rule for tmux.
        let type = Environment.value(of: "TERM") ?? ""
        let isInMultiplexer =
            Environment.value(of: "TMUX") != nil || type.hasPrefix("screen")
            || type.hasPrefix("tmux")
        return isInMultiplexer && !localeName.contains("utf")
    }

    /// Sets the process's locale to any UTF-8 locale. Returns false if there is none.
    private static func switchToUTF8Locale() -> Bool {
        for name in ["C.UTF-8", "en_US.UTF-8", "UTF-8"] {
            if unsafe setlocale(LC_CTYPE, name) != nil && codeset == "UTF-8" { return true }
        }
        return switchToBundledLocale()
    }

    /// Sets the process's locale to the one that is installed with the program, for systems that
    /// have no UTF-8 locale. Returns false if that fails.
    private static func switchToBundledLocale() -> Bool {
        // The program is PREFIX/bin/gossip-tui, and its locale is in PREFIX/share.
        let prefix = FileIdentity.resolved("/proc/self/exe").split(separator: "/").dropLast(2)
        let localeFolder = "/" + (prefix + ["share/gossip-tui/locale"]).joined(separator: "/")

        // `LOCPATH` tells the C library where to look for locales.
        let previous = Environment.value(of: "LOCPATH")
        Environment.set("LOCPATH", to: localeFolder)
        defer { Environment.set("LOCPATH", to: previous) }
        return unsafe setlocale(LC_CTYPE, "C.UTF-8") != nil && codeset == "UTF-8"
    }

    /// The name of the encoding of the process's present locale.
    private static var codeset: String {
        unsafe nl_langinfo(nl_item(CODESET)).map { unsafe String(cString: $0) } ?? ""
    }
}
