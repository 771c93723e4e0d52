// This chapter does not change wal.h.
#include "../storage/wal.h"
