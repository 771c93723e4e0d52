// This chapter does not change call.h.
#include "../security/call.h"
