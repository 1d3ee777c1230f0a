#ifndef CACCESSLIST_H
#define CACCESSLIST_H

// Swift's module for the C library of Linux lacks the functions for extended attributes.

#include <stdbool.h>

// Returns true if the file at `path` has an access control list (ACL), so that its mode alone does
// not say who may use it.
bool has_access_list(const char *path);

#endif
