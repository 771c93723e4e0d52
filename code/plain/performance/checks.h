// This chapter does not change checks.h.
#include "../clients/checks.h"
