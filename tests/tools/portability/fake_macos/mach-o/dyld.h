#pragma once
// The part of macOS's header that the project uses. fake_macos.cpp implements it.

#include <cstdint>

// If the buffer is too small, stores the size that it needs and returns -1.
// NOLINTNEXTLINE(bugprone-reserved-identifier): Apple chose the name
int _NSGetExecutablePath(char* buffer, std::uint32_t* size);
