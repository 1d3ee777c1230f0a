/// The character references of HTML and XML, such as `&eacute;`, `&#233;` and `&#xE9;`, which all
/// stand for `é`.
extension String {
    /// The text with characters in place of its references. An unknown reference stays.
    package var decodingCharacterReferences: String {
        replacingReferences { Unicode.Scalar(reference: $0) }
    }

    /// Returns the text with its references replaced. `character` gets the name between `&` and
    /// `;`, such as `eacute`; if it returns nil, the reference stays.
    func replacingReferences(with character: (String) -> Unicode.Scalar?) -> String {
        let ampersand = UInt8(ascii: "&")
        guard utf8.contains(ampersand) else { return self }

        var result: [UInt8] = []
        var rest = Array(utf8)[...]
        while let byte = rest.popFirst() {
            if byte == ampersand, let name = rest.leadingReferenceName,
                let scalar = character(String(decoding: name, as: UTF8.self))
            {
                result += scalar.utf8
                rest = rest.dropFirst(name.count + 1)
            } else {
                result.append(byte)
            }
        }
        return String(decoding: result, as: UTF8.self)
    }
}

extension ArraySlice<UInt8> {
    /// The name in text that begins like `eacute;` or `#233;`; nil if no name and semicolon follow.
    fileprivate var leadingReferenceName: ArraySlice<UInt8>? {
        let name = prefix { $0.isASCIIDigit || $0.isASCIILetter || "#_-.".utf8.contains($0) }
        let isClosed = dropFirst(name.count).first?.ascii == ";"
        return !name.isEmpty && isClosed ? name : nil
    }
}

extension Unicode.Scalar {
    /// Creates the character for `#233`, `#xE9` or a name of HTML 4; nil if there is none.
    init?(reference: String) {
        let codePoint =
            if reference.hasPrefix("#x") || reference.hasPrefix("#X") {
                UInt32(reference.dropFirst(2), radix: 16)
            } else if reference.hasPrefix("#") {
                UInt32(reference.dropFirst(), radix: 10)
            } else {
                Self.codePoints[reference]
            }
        guard let codePoint else { return nil }
        self.init(codePoint)
    }

    private static let codePoints: [String: UInt32] = {
        // A number is the code point of the next name, and further names count up from it: in
        // `38 amp apos`, `amp` is 38 and `apos` is 39.
        let words = """
            34 quot 38 amp apos 60 lt 62 gt 160 nbsp iexcl cent pound curren yen brvbar sect uml
            copy ordf laquo not shy reg macr deg plusmn sup2 sup3 acute micro para middot cedil
            sup1 ordm raquo frac14 frac12 frac34 iquest Agrave Aacute Acirc Atilde Auml Aring
            AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve
            Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig
            agrave aacute acirc atilde auml aring aelig ccedil egrave eacute ecirc euml igrave
            iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide oslash ugrave
            uacute ucirc uuml yacute thorn yuml 338 OElig oelig 352 Scaron scaron 376 Yuml 402
            fnof 710 circ 732 tilde 913 Alpha Beta Gamma Delta Epsilon Zeta Eta Theta Iota Kappa
            Lambda Mu Nu Xi Omicron Pi Rho 931 Sigma Tau Upsilon Phi Chi Psi Omega 945 alpha beta
            gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho sigmaf
            sigma tau upsilon phi chi psi omega 977 thetasym upsih 982 piv 8194 ensp emsp 8201
            thinsp 8204 zwnj zwj lrm rlm 8211 ndash mdash 8216 lsquo rsquo sbquo 8220 ldquo rdquo
            bdquo 8224 dagger Dagger bull 8230 hellip 8240 permil 8242 prime Prime 8249 lsaquo
            rsaquo 8254 oline 8260 frasl 8364 euro 8465 image 8472 weierp 8476 real 8482 trade
            8501 alefsym 8592 larr uarr rarr darr harr 8629 crarr 8656 lArr uArr rArr dArr hArr
            8704 forall 8706 part exist 8709 empty 8711 nabla isin notin 8715 ni 8719 prod 8721
            sum minus 8727 lowast 8730 radic 8733 prop infin 8736 ang 8743 and or cap cup int 8756
            there4 8764 sim 8773 cong 8776 asymp 8800 ne equiv 8804 le ge 8834 sub sup nsub 8838
            sube supe 8853 oplus 8855 otimes 8869 perp 8901 sdot 8968 lceil rceil lfloor rfloor
            9001 lang rang 9674 loz 9824 spades 9827 clubs 9829 hearts diams
            """

        var codePoints: [String: UInt32] = [:]
        var next: UInt32 = 0
        for word in words.split(whereSeparator: \.isWhitespace) {
            if let number = UInt32(word) {
                next = number
            } else {
                codePoints[String(word)] = next
                next += 1
            }
        }
        return codePoints
    }()
}
