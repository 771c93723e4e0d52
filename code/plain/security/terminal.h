// This chapter does not change terminal.h.
#include "../clients/terminal.h"
