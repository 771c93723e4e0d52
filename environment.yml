# What ./learn installs into build/environment if a tool is too old, or it cannot use apt-get.
# ./learn reads this list itself: write one package on each line. A comment such as "# [linux]"
# limits its line to linux, linux64 (x86-64) or osx.
channels:
  - conda-forge
dependencies:
  # raft and the exercises. macOS uses Apple's compiler, which comes with the system's headers.
  - gxx>=16,<17  # [linux]
  - binutils  # [linux]
  - cmake>=4.4,<5
  - ninja
  - ccache
  - fmt>=12.2,<13
  - nlohmann_json>=3.12,<4
  - cli11>=2.7,<3
  - readline
  - gtest>=1.18,<2
  - python>=3.11,<4  # conda chooses the latest for which it has a grpcio of libgrpc's version
  - bubblewrap  # [linux64]

  # The book. zig compiles the simulator to WebAssembly for its live figures.
  - sphinx>=8.2,<9  # Breathe 4.36 does not accept Sphinx 9
  - myst-parser>=5,<6
  - breathe>=4.36,<5
  - furo>=2024.8
  - sphinx-copybutton
  - doxygen>=1.18,<2
  - graphviz
  - esbuild
  - zig>=0.15,<0.16
  - nodejs>=26

  # raftd. There is no libjose, so it is built without JWT. The package etcd contains etcdctl.
  - libgrpc>=1.83,<2  # [linux]
  - libboost-headers>=1.91,<2  # [linux]
  - libxcrypt  # [linux]
  - openssl>=3.6,<4  # libgrpc 1.83 does not accept OpenSSL 4
  - prometheus-cpp  # [linux]
  - yaml-cpp  # [linux]
  - etcd>=3.4,<4  # [linux64]

  # The box office, which also needs gRPC, Boost and OpenSSL.
  - cpp-httplib>=0.43,<1  # [linux]

  # ./learn test
  - bash  # [osx]
  - benchmark
  - cmark-gfm  # [linux64]
  - codespell
  - coreutils  # [osx]
  - curl
  - git
  - grpcio  # [linux]
  - jq
  - jsonschema
  - make
  - procps-ng  # [linux]
  - protobuf  # [linux]
  - pyyaml
  - xz
