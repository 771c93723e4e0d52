// This chapter does not change checks.h.
#include "../cluster/checks.h"
