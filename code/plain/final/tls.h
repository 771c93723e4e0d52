// This chapter does not change tls.h.
#include "../security/tls.h"
