// This chapter does not change call.h.
#include "../clients/call.h"
