/// A compiled terminfo entry, in the form that ncurses reads from the environment variable
/// `TERMINFO`. An entry describes a type of terminal: the escape sequences that it understands and
/// sends.
///
/// Minimal systems have no terminfo database, so entries for common terminals are built in. They
/// are made with `infocmp -0 -Q2 -q NAME`.
struct TerminfoEntry {
    let name: String
    /// The entry in Base64, split into lines.
    private let lines: String

    /// The value for `TERMINFO`.
    var terminfo: String { "b64:" + lines.filter { $0 != "\n" } }

    /// Returns the entry for the family to which the terminal type `name` belongs; nil if there is
    /// none. For example, `tmux-256color` gets the entry of `screen-256color`.
    static func forType(_ name: String) -> TerminfoEntry? {
        let families: [(prefix: String, entry: TerminfoEntry)] = [
            ("xterm", xterm), ("screen", screen), ("tmux", screen), ("linux", linux), ("vt", vt100),
        ]
        return families.first { name.hasPrefix($0.prefix) }?.entry
    }

    /// Returns the bytes of an escape sequence from an entry, without its delay marks. A mark such
    /// as `$<5>` asks the sender to pause for 5 ms, and is not meant for the terminal.
    static func removingDelays(from sequence: String) -> [UInt8] {
        var bytes: [UInt8] = []
        var rest = sequence.utf8[...]
        while let byte = rest.popFirst() {
            let beginsDelay = byte == UInt8(ascii: "$") && rest.first == UInt8(ascii: "<")
            if beginsDelay, let end = rest.firstIndex(of: UInt8(ascii: ">")) {
                rest = rest[rest.index(after: end)...]
            } else {
                bytes.append(byte)
            }
        }
        return bytes
    }

    private static let xterm = TerminfoEntry(
        name: "xterm-256color",
        lines: """
            HgIlAB0ADwBxAVQGeHRlcm0tMjU2Y29sb3J8eHRlcm0gd2l0aCAyNTYgY29sb3JzAAABAAABAAAAAQAAAAABAQAA
            AAAAAAABAAABAAEBUAAAAAgAAAAYAAAA_____________________________________________________wAB
            AAAAAAEAAAAEAAYACAAZAB4AJgAqAC4A__85AEoATABQAFcA__9ZAGYA__9qAG4AeAB8AP____-
            AAIQAiQCOAP__oAClAKoA__-vALQAuQC-AMcAywDSAP__5ADpAO8A9QD_______8HAf_______xkB__8dAf_____
            __x8B__8kAf__________KAEsATIBNgE6AT4BRAFKAVABVgFcAWAB__9lAf__aQFuAXMBdwF-Af__hQGJAZEB___
            __________________________5kBogGrAf__rgG3AcAByQHSAdsB5AHtAfYB_wH_______8IAgwCEQIWAioCMwL
            _____RQJIAlMCVgJYAlsCuAL__7sC__________-
            9AsECxQLJAs0C_____9EC__8GA_____8KAxAD_____________xYD_____________xoDHgP________________
            __________________________________________________yID_____ykD__________8wAzcDPgP_____RQP
            __0wD________UwP_____________WgNgA2YDbQN0A3sDggOKA5IDmgOiA6oDsgO6A8IDyQPQA9cD3gPmA-
            4D9gP-AwYEDgQWBB4EJQQsBDMEOgRCBEoEUgRaBGIEagRyBHoEgQSIBI8ElgSeBKYErgS2BL4ExgTOBNYE3QTkBO
            sE8AT___________________________________________________________cEAgUHBRoFHgUnBS4F______
            _______________________4wF________________________kQX___________________________________
            __________________lwWoBf____________________________-
            6Bf_______74F_QX__________________z0GG1taAAcADQAbWyVpJXAxJWQ7JXAyJWRyABtbM2cAG1tIG1sySgA
            bW0sAG1tKABtbJWklcDElZEcAG1slaSVwMSVkOyVwMiVkSAAKABtbSAAbWz8yNWwACAAbWz8xMmwbWz8yNWgAG1t
            DABtbQQAbWz8xMjsyNWgAG1tQABtbTQAbKDAAG1s1bQAbWzFtABtbPzEwNDloG1syMjswOzB0ABtbMm0AG1s0aAA
            bWzhtABtbN20AG1s3bQAbWzRtABtbJXAxJWRYABsoQgAbKEIbW20AG1s_MTA0OWwbWzIzOzA7MHQAG1s0bAAbWzI
            3bQAbWzI0bQAbWz81aCQ8MTAwLz4bWz81bAAbWyFwG1s_Mzs0bBtbNGwbPgAbW0wAfwAbWzN-ABtPQgAbT1AAG1s
            yMX4AG09RABtPUgAbT1MAG1sxNX4AG1sxN34AG1sxOH4AG1sxOX4AG1syMH4AG09IABtbMn4AG09EABtbNn4AG1s
            1fgAbT0MAG1sxOzJCABtbMTsyQQAbT0EAG1s_MWwbPgAbWz8xaBs9ABtbPzEwMzRsABtbPzEwMzRoABtFABtbJXA
            xJWRQABtbJXAxJWRNABtbJXAxJWRCABtbJXAxJWRAABtbJXAxJWRTABtbJXAxJWRMABtbJXAxJWREABtbJXAxJWR
            DABtbJXAxJWRUABtbJXAxJWRBABtbaQAbWzRpABtbNWkAJXAxJWMbWyVwMiV7MX0lLSVkYgAbYxtdMTA0BwAbWyF
            wG1s_Mzs0bBtbNGwbPgAbOAAbWyVpJXAxJWRkABs3AAoAG00AJT8lcDkldBsoMCVlGyhCJTsbWzAlPyVwNiV0OzE
            lOyU_JXA1JXQ7MiU7JT8lcDIldDs0JTslPyVwMSVwMyV8JXQ7NyU7JT8lcDQldDs1JTslPyVwNyV0OzglO20AG0g
            ACQAbT3cAG095ABtPdQAbT3EAG09zAGBgYWFmZmdnaWlqamtrbGxtbW5ub29wcHFxcnJzc3R0dXV2dnd3eHh5eXp
            6e3t8fH19fn4AG1taABtbPzdoABtbPzdsABtPRQAbT0YAG09NABtbMzsyfgAbWzE7MkYAG1sxOzJIABtbMjsyfgA
            bWzE7MkQAG1s2OzJ-ABtbNTsyfgAbWzE7MkMAG1syM34AG1syNH4AG1sxOzJQABtbMTsyUQAbWzE7MlIAG1sxOzJ
            TABtbMTU7Mn4AG1sxNzsyfgAbWzE4OzJ-ABtbMTk7Mn4AG1syMDsyfgAbWzIxOzJ-
            ABtbMjM7Mn4AG1syNDsyfgAbWzE7NVAAG1sxOzVRABtbMTs1UgAbWzE7NVMAG1sxNTs1fgAbWzE3OzV-
            ABtbMTg7NX4AG1sxOTs1fgAbWzIwOzV-ABtbMjE7NX4AG1syMzs1fgAbWzI0OzV-
            ABtbMTs2UAAbWzE7NlEAG1sxOzZSABtbMTs2UwAbWzE1OzZ-ABtbMTc7Nn4AG1sxODs2fgAbWzE5OzZ-
            ABtbMjA7Nn4AG1syMTs2fgAbWzIzOzZ-
            ABtbMjQ7Nn4AG1sxOzNQABtbMTszUQAbWzE7M1IAG1sxOzNTABtbMTU7M34AG1sxNzszfgAbWzE4OzN-
            ABtbMTk7M34AG1syMDszfgAbWzIxOzN-ABtbMjM7M34AG1syNDszfgAbWzE7NFAAG1sxOzRRABtbMTs0UgAbWzFL
            ABtbPzY5bAAbWyVpJWQ7JWRSABtbNm4AG1s_JVs7MDEyMzQ1Njc4OV1jABtbYwAbWzM5OzQ5bQAbXTEwNAcAG100
            OyVwMSVkO3JnYjolcDIlezI1NX0lKiV7MTAwMH0lLyUyLjJYLyVwMyV7MjU1fSUqJXsxMDAwfSUvJTIuMlgvJXA0
            JXsyNTV9JSolezEwMDB9JS8lMi4yWBtcABtbM20AG1syM20AG1s_NjloG1slaSVwMSVkcwAbWz82OWgbWyVpOyVw
            MSVkcwAbWzwAG1slPyVwMSV7OH0lPCV0MyVwMSVkJWUlcDElezE2fSU8JXQ5JXAxJXs4fSUtJWQlZTM4OzU7JXAx
            JWQlO20AG1slPyVwMSV7OH0lPCV0NCVwMSVkJWUlcDElezE2fSU8JXQxMCVwMSV7OH0lLSVkJWU0ODs1OyVwMSVk
            JTttABtbPzY5aBtbJWklcDElZDslcDIlZHMA
            """)

    private static let screen = TerminfoEntry(
        name: "screen-256color",
        lines: """
            HgIrAA8ADwBpASkDc2NyZWVuLTI1NmNvbG9yfEdOVSBTY3JlZW4gd2l0aCAyNTYgY29sb3JzAAABAAABAAAAAQAA
            AAABAVAAAAAIAAAAGAAAAP____________________________________________________8AAQAAAAABAAAA
            BAAGAAgAGQAeACUAKQAtAP__OABJAEsATwBWAP__WABkAP__aABrAHEAdQD_____eQB7AIAAhQD__44AkwD_____
            mACdAKIA__-nAKkArgD__7cAvADCAMgA________ywD________PAP__0wD________VAP__2gD__________94A
            4gDoAOwA8AD0APoAAAEGAQwBEgEXAf__HAH__yABJQEqAf_______y4BMgE6Af__________________________
            ________QgH__0UBTgFXAWABaQFyAXsBhAGNAZYB_____________________58B_____7ABswG-AcEBwwHGARoC
            __8dAv____________________________8fAv__YAL_______________9kAv____________________9rAv__
            ________________________________________________________________________________________
            _____________________________________________3ACdgL_____________________________________
            ________________________________________________________________________________________
            __________98Av____________________________________________________________-BAowCkQKZAp0C
            ________________________________________________________________________________________
            ________________________________________________________________pgL_______-qAukCG1taAAcA
            DQAbWyVpJXAxJWQ7JXAyJWRyABtbM2cAG1tIG1tKABtbSwAbW0oAG1slaSVwMSVkRwAbWyVpJXAxJWQ7JXAyJWRI
            AAoAG1tIABtbPzI1bAAIABtbMzRoG1s_MjVoABtbQwAbTQAbWzM0bAAbW1AAG1tNAA4AG1s1bQAbWzFtABtbPzEw
            NDloABtbMm0AG1s0aAAbWzdtABtbM20AG1s0bQAPABtbbQ8AG1s_MTA0OWwAG1s0bAAbWzIzbQAbWzI0bQAbZwAb
            KTAAG1tMAH8AG1szfgAbT0IAG09QABtbMjF-ABtPUQAbT1IAG09TABtbMTV-ABtbMTd-ABtbMTh-ABtbMTl-
            ABtbMjB-ABtbMX4AG1syfgAbT0QAG1s2fgAbWzV-ABtPQwAbT0EAG1s_MWwbPgAbWz8xaBs9ABtFABtbJXAxJWRQ
            ABtbJXAxJWRNABtbJXAxJWRCABtbJXAxJWRAABtbJXAxJWRTABtbJXAxJWRMABtbJXAxJWREABtbJXAxJWRDABtb
            JXAxJWRUABtbJXAxJWRBABtjG1s_MTAwMGwbWz8yNWgAGzgAG1slaSVwMSVkZAAbNwAKABtNABtbMCU_JXA2JXQ7
            MSU7JT8lcDEldDszJTslPyVwMiV0OzQlOyU_JXAzJXQ7NyU7JT8lcDQldDs1JTslPyVwNSV0OzIlO20lPyVwOSV0
            DiVlDyU7ABtIAAkAKyssLC0tLi4wMGBgYWFmZmdnaGhpaWpqa2tsbG1tbm5vb3BwcXFycnNzdHR1dXZ2d3d4eHl5
            enp7e3x8fX1-
            fgAbW1oAGyhCGykwABtbNH4AG1syM34AG1syNH4AG1sxSwAbWyVpJWQ7JWRSABtbNm4AG1s_MTsyYwAbW2MAG1sz
            OTs0OW0AG1tNABtbJT8lcDElezh9JTwldDMlcDElZCVlJXAxJXsxNn0lPCV0OSVwMSV7OH0lLSVkJWUzODs1OyVw
            MSVkJTttABtbJT8lcDElezh9JTwldDQlcDElZCVlJXAxJXsxNn0lPCV0MTAlcDElezh9JS0lZCVlNDg7NTslcDEl
            ZCU7bQA=
            """)

    private static let linux = TerminfoEntry(
        name: "linux",
        lines: """
            GgEUAB0AEAB9AUIDbGludXh8TGludXggY29uc29sZQAAAQAAAQEAAAAAAAAAAQEAAAAAAAEAAAAAAAABAQD__wgA
            _____________________________wgAQAASAP__AAACAAQAFQAaACEAJQApAP__NABFAEcASwBXAP__WQBlAP__
            aQBtAHkAfQD_____gQCDAIgA_____40AkgD_____lwCcAKEApgCvALEA_____7YAuwDBAMcA________________
            2QDdAP__4QD________jAP__6AD__________-wA8QD3APwAAQEGAQsBEQEXAR0BIwEoAf__LQH__zEBNgE7Af__
            _____z8B________________________________________QwH__0YBTwFYAWEB__9qAXMBfAH__4UB________
            __________-OAf_______5QBlwGiAaUBpwGqAQEC__8EAv_______________wYC__________8KAv__SwL_____
            TgJUAv____9aAv____________________9eAv__________________________________________________
            YwL__________________________________________________________________________________2UC
            awJxAncCfQKDAokCjwKVApsC________________________________________________________________
            __________________________________________________-
            hAv____________________________________________________________-mArECtgK8AsACyQLNAv_____
            ________________________________________________________________________________________
            _____________________________________________________HgP_______8iAywD___________________
            _____________________________NgM8AwcADQAbWyVpJXAxJWQ7JXAyJWRyABtbM2cAG1tIG1tKABtbSwAbW0o
            AG1slaSVwMSVkRwAbWyVpJXAxJWQ7JXAyJWRIAAoAG1tIABtbPzI1bBtbPzFjAAgAG1s_MjVoG1s_MGMAG1tDABt
            bQQAbWz8yNWgbWz84YwAbW1AAG1tNAA4AG1s1bQAbWzFtABtbMm0AG1s0aAAbWzdtABtbN20AG1s0bQAbWyVwMSV
            kWAAPABtbbQ8AG1s0bAAbWzI3bQAbWzI0bQAbWz81aCQ8MjAwLz4bWz81bAAbW0AAG1tMAH8AG1szfgAbW0IAG1t
            bQQAbWzIxfgAbW1tCABtbW0MAG1tbRAAbW1tFABtbMTd-ABtbMTh-ABtbMTl-ABtbMjB-
            ABtbMX4AG1syfgAbW0QAG1s2fgAbWzV-ABtbQwAbW0EADQoAG1slcDElZFAAG1slcDElZE0AG1slcDElZEIAG1sl
            cDElZEAAG1slcDElZEwAG1slcDElZEQAG1slcDElZEMAG1slcDElZEEAG2MbXVIAGzgAG1slaSVwMSVkZAAbNwAK
            ABtNABtbMDsxMCU_JXAxJXQ7NyU7JT8lcDIldDs0JTslPyVwMyV0OzclOyU_JXA0JXQ7NSU7JT8lcDUldDsyJTsl
            PyVwNiV0OzElO20lPyVwOSV0DiVlDyU7ABtIAAkAG1tHACsrLCwtLS4uMDBgYGFhZmZnZ2hoaWlqamtrbGxtbW5u
            b29wcHFxcnJzc3R0dXV2dnd3eHh5eXp6e3t8fH19fn4AGwkAG1s_N2gAG1s_N2wAGykwABtbNH4AGgAbWzIzfgAb
            WzI0fgAbWzI1fgAbWzI2fgAbWzI4fgAbWzI5fgAbWzMxfgAbWzMyfgAbWzMzfgAbWzM0fgAbWzFLABtbJWklZDsl
            ZFIAG1s2bgAbWz82YwAbW2MAG1szOTs0OW0AG11SABtdUCVwMSV4JXAyJXsyNTV9JSolezEwMDB9JS8lMDJ4JXAz
            JXsyNTV9JSolezEwMDB9JS8lMDJ4JXA0JXsyNTV9JSolezEwMDB9JS8lMDJ4ABtbTQAbWzMlcDElZG0AG1s0JXAx
            JWRtABtbMTFtABtbMTBtAA==
            """)

    private static let vt100 = TerminfoEntry(
        name: "vt100",
        lines: """
            GgEsABcABwApAUQCdnQxMDB8dnQxMDAtYW18REVDIFZUMTAwICh3L2FkdmFuY2VkIHZpZGVvKQAAAQAAAQAAAAAA
            AAAAAAEAAAAAAAEAAQBQAAgAGAD_______8DAP__AAACAAQAFQAaACYALgD_____NwBMAE4A__9SAP____9UAP__
            XAD_____________ZABmAG8A________________eACBAIoA__-TAJUA________ngCmAP__________________
            ________rgD_____________sAD_______-
            0ALgAvADAAMQAyADMANAA1ADYANwA________4AD________kAP_______-gA7AD0AP___AD__wABBAEIAf_____
            _______________________8MAf_______xUBHgH__ycB________MAE1AToB_____z8B_____1cB__9aAV0BXwF
            mAbIB__-
            1Af__________twG7Ab8BwwHHAf_____LAf___________gEEAv____8KAv_______________________xEC___
            ________________________________________________________________________________________
            ________________________________________________________________________________________
            ________________________________________________________________________________________
            _______8VAv____________________________________________________________8eAikCLgJBAgcADQA
            bWyVpJXAxJWQ7JXAyJWRyABtbM2cAG1tIG1tKJDw1MD4AG1tLJDwzPgAbW0okPDUwPgAbWyVpJXAxJWQ7JXAyJWR
            IJDw1PgAKABtbSAAIABtbQyQ8Mj4AG1tBJDwyPgAOABtbNW0kPDI-ABtbMW0kPDI-ABtbN20kPDI-
            ABtbN20kPDI-ABtbNG0kPDI-AA8AG1ttDyQ8Mj4AG1ttJDwyPgAbW20kPDI-AAgAG09CABtPeQAbT1AAG094ABtP
            UQAbT1IAG09TABtPdAAbT3UAG092ABtPbAAbT3cAG09EABtPQwAbT0EAG1s_MWwbPgAbWz8xaBs9AHBmMQBwZjIA
            cGYzAHBmNAAbWyVwMSVkQgAbWyVwMSVkRAAbWyVwMSVkQwAbWyVwMSVkQQAbWzBpABtbNGkAG1s1aQAbPBs-
            G1s_Mzs0OzVsG1s_Nzs4aBtbcgAbOAAbNwAKABtNJDw1PgAbWzAlPyVwMSVwNiV8JXQ7MSU7JT8lcDIldDs0JTsl
            PyVwMSVwMyV8JXQ7NyU7JT8lcDQldDs1JTttJT8lcDkldA4lZQ8lOyQ8Mj4AG0gACQAbT3EAG09zABtPcgAbT3AA
            G09uAGBgYWFmZmdnampra2xsbW1ubm9vcHBxcXJyc3N0dHV1dnZ3d3h4eXl6ent7fHx9fX5-
            ABtbPzdoABtbPzdsABsoQhspMAAbT00AG1sxSyQ8Mz4AG1slaSVkOyVkUgAbWzZuABtbPyVbOzAxMjM0NTY3ODld
            YwAbWgA=
            """)
}
