#include "plain/cluster/disk.h"
#include "tools/portability/fake_macos.h"

void replace_file_on_plain_disk(const std::string& name) {
  plain::PosixDisk disk;
  plain::replace_file(disk, name, "contents\n");
  std::fclose(disk.file);
  close(disk.directory);
}
