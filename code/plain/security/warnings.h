// This chapter does not change warnings.h.
#include "../cluster/warnings.h"
