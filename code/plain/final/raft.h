// Chapter 13's raft.h is the same with and without TLS.
#include "../performance/raft.h"
