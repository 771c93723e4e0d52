#pragma once
/// @file
/// Shorthands for prometheus-cpp.

#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>

#include <chrono>
#include <cstddef>

namespace raft::service {

using CounterFamily = prometheus::Family<prometheus::Counter>;
using GaugeFamily = prometheus::Family<prometheus::Gauge>;
using HistogramFamily = prometheus::Family<prometheus::Histogram>;

inline CounterFamily& add_counters(prometheus::Registry& to, const char* name, const char* help) {
  return prometheus::BuildCounter().Name(name).Help(help).Register(to);
}
inline GaugeFamily& add_gauges(prometheus::Registry& to, const char* name, const char* help) {
  return prometheus::BuildGauge().Name(name).Help(help).Register(to);
}
inline HistogramFamily& add_histograms(prometheus::Registry& to, const char* name,
                                       const char* help) {
  return prometheus::BuildHistogram().Name(name).Help(help).Register(to);
}

/// `count` upper bounds, each twice the one before.
inline prometheus::Histogram::BucketBoundaries doubling_buckets(double first, std::size_t count) {
  prometheus::Histogram::BucketBoundaries bounds = {first};
  while (bounds.size() < count) bounds.push_back(2 * bounds.back());
  return bounds;
}

/// Prometheus's unit of time.
inline double in_seconds(std::chrono::duration<double> duration) { return duration.count(); }

}  // namespace raft::service
