// This chapter does not change voters.h.
#include "../availability/voters.h"
