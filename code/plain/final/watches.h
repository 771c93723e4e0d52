// This chapter does not change watches.h.
#include "../security/watches.h"
