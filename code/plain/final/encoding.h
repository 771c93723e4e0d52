// This chapter does not change encoding.h.
#include "../performance/encoding.h"
