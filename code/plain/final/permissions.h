// This chapter does not change permissions.h.
#include "../security/permissions.h"
