// This chapter does not change checks.h.
#include "../store/checks.h"
