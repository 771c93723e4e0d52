// This chapter does not change sessions.h.
#include "../security/sessions.h"
