// This chapter does not change store.h.
#include "../store/store.h"
