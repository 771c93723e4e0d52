// This chapter does not change text.h.
#include "../cluster/text.h"
