// This chapter does not change disk.h.
#include "../cluster/disk.h"
