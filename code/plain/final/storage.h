// This chapter does not change storage.h.
#include "../performance/storage.h"
