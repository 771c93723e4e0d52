#pragma once

/// Returns the size of the smallest majority of `voters` servers.
inline unsigned majority_of(unsigned voters) { return voters / 2 + 1; }

/// Returns how many servers can fail while a majority remains, or 0 for an empty cluster.
inline unsigned failures_survived_by(unsigned voters) {
  return voters == 0 ? 0 : voters - majority_of(voters);
}
