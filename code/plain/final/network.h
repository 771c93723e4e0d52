// This chapter does not change network.h.
#include "../security/network.h"
