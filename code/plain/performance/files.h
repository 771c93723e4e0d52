// This chapter does not change files.h.
#include "../cluster/files.h"
