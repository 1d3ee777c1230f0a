#include "CAccessList.h"

#include <stddef.h>
#include <sys/types.h>

#ifdef __APPLE__
#include <sys/acl.h>

bool has_access_list(const char *path) {
    acl_t list = acl_get_file(path, ACL_TYPE_EXTENDED);
    if (list == NULL) return false;
    acl_free(list);
    return true;
}
#else
#include <sys/xattr.h>

bool has_access_list(const char *path) {
    return getxattr(path, "system.posix_acl_access", NULL, 0) > 0;
}
#endif
