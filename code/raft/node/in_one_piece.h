#pragma once
/// @file
/// A step is some hundred small functions. g++ inlines only until a file has grown by a certain
/// share, and does not know which calls are made for every entry. So the frame tells it.

/// Before a function: compile it once, with all that it calls inlined. That takes time, so it is
/// for releases, and a program with many types of node can decline with -DRAFT_COMPILE_QUICKLY.
#if defined(NDEBUG) && !defined(RAFT_COMPILE_QUICKLY) && !defined(__clang__)
#define RAFT_IN_ONE_PIECE [[gnu::flatten, gnu::noinline]]
#else
#define RAFT_IN_ONE_PIECE
#endif
