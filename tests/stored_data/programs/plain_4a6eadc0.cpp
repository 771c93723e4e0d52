// What the headers of the plain program offered in release 4a6eadc0 but not in 80886f32. It is
// compiled like plain_aea6053c.cpp.

#if defined(TESTING)
#include "declarations.h"
#include "shrink.h"
#include "simulator.h"

static_assert(static_cast<int>(plain::Kind::compact) == 9);
FUNCTION(plain::Simulator::load_snapshot, void(plain::Server&));
FUNCTION(plain::Simulator::compact, void(plain::Server&));
FUNCTION(plain::shrink_with, plain::Schedule(decltype(&plain::replay), plain::Schedule));
#endif
