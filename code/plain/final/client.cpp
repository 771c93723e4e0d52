// This chapter does not change client.cpp. NOLINTNEXTLINE(bugprone-suspicious-include)
#include "../security/client.cpp"
