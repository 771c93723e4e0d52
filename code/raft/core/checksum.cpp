#include "raft/core/checksum.h"

#include <array>
#include <cstddef>
#include <cstring>

namespace raft {
namespace {

using Table = std::array<std::uint32_t, 256>;

// tables[k][b]: what the byte b does to the checksum when k more bytes follow it. Eight bytes are
// looked up at once, without waiting for each other.
constexpr std::array<Table, 8> make_tables() {
  std::array<Table, 8> tables{};
  for (std::uint32_t byte = 0; byte < 256; ++byte) {
    std::uint32_t crc = byte;
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1) ^ ((crc & 1u) != 0 ? 0x82f63b78u : 0u);
    tables[0][byte] = crc;
  }
  for (std::size_t k = 1; k < 8; ++k) {
    for (std::size_t byte = 0; byte < 256; ++byte) {
      const std::uint32_t crc = tables[k - 1][byte];
      tables[k][byte] = (crc >> 8) ^ tables[0][crc & 0xffu];
    }
  }
  return tables;
}

constexpr std::array<Table, 8> tables = make_tables();

std::uint32_t four_bytes(const char* at) {
  std::uint32_t word = 0;
  for (int i = 3; i >= 0; --i) word = word << 8 | static_cast<unsigned char>(at[i]);
  return word;
}

#if defined(__x86_64__) && defined(__GNUC__)
// Some processors have an instruction for this very checksum.
bool processor_has_crc32c() {
  // __builtin_cpu_supports needs a run-time library that zig lacks.
  static const bool has = [] {
    constexpr std::uint32_t sse4_2 = 1u << 20;
    std::uint32_t leaf = 1, features = 0;
    __asm__("cpuid" : "+a"(leaf), "+c"(features) : : "rbx", "rdx");
    return (features & sse4_2) != 0;
  }();
  return has;
}

[[gnu::target("sse4.2,crc32")]] std::uint32_t crc32c_by_processor(std::string_view bytes,
                                                                  std::uint32_t before) {
  std::uint64_t crc = ~before;
  for (; bytes.size() >= 8; bytes.remove_prefix(8)) {
    std::uint64_t eight = 0;
    std::memcpy(&eight, bytes.data(), 8);
    crc = __builtin_ia32_crc32di(crc, eight);
  }
  auto rest = static_cast<std::uint32_t>(crc);
  for (const char byte : bytes) {
    rest = __builtin_ia32_crc32qi(rest, static_cast<unsigned char>(byte));
  }
  return ~rest;
}
#else
constexpr bool processor_has_crc32c() { return false; }
std::uint32_t crc32c_by_processor(std::string_view bytes, std::uint32_t before) {
  return crc32c_by_table(bytes, before);
}
#endif

}  // namespace

std::uint32_t crc32c(std::string_view bytes, std::uint32_t before) {
  return processor_has_crc32c() ? crc32c_by_processor(bytes, before)
                                : crc32c_by_table(bytes, before);
}

std::uint32_t crc32c_by_table(std::string_view bytes, std::uint32_t before) {
  std::uint32_t crc = ~before;
  const char* at = bytes.data();
  std::size_t left = bytes.size();
  for (; left >= 8; left -= 8, at += 8) {
    const std::uint32_t low = four_bytes(at) ^ crc;
    const std::uint32_t high = four_bytes(at + 4);
    crc = tables[7][low & 0xffu] ^ tables[6][low >> 8 & 0xffu] ^ tables[5][low >> 16 & 0xffu] ^
          tables[4][low >> 24] ^ tables[3][high & 0xffu] ^ tables[2][high >> 8 & 0xffu] ^
          tables[1][high >> 16 & 0xffu] ^ tables[0][high >> 24];
  }
  for (; left > 0; --left, ++at) {
    crc = (crc >> 8) ^ tables[0][(crc ^ static_cast<unsigned char>(*at)) & 0xffu];
  }
  return ~crc;
}

}  // namespace raft
