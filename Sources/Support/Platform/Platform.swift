// The C library of the system, under one name.
//
// This is the entry to the module `Platform`. A file that imports it gets Glibc, Musl or Darwin,
// and needs no conditional import of its own. Read `DispatchQueue+SignalStack.swift` next: it runs
// work on threads that can handle a stack overflow.

#if canImport(Glibc)
    @_exported public import Glibc
#elseif canImport(Musl)
    @_exported public import Musl
#else
    @_exported public import Darwin
#endif
