import Engine

extension ValueSet {
    func isSubset(of other: ValueSet) -> Bool { subtracting(other).isEmpty }

    func intersection(_ other: ValueSet) -> ValueSet { subtracting(subtracting(other)) }

    mutating func formUnion(_ other: ValueSet) {
        for value in other.subtracting(self) { _ = insert(value) }
    }
}
