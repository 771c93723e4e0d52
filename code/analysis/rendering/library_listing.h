#pragma once
/// @file
/// A step of the library's Raft calls about twenty functions, and most of them only pass the input
/// on or find that they have nothing to do. This chooses the few that show the step's decision.
///
/// Comments in code/raft/node/ mark the exceptions:
///
///     // panel: fold          on its first line: the function runs often and decides nothing
///     // panel: show          show this function only in a step in which this line took effect
///     // panel: show NAME...  the same for the named functions instead
///
/// A line takes effect if it runs, unless it is an `if` that is never true or a loop without a
/// pass. One such line is enough. A mark on a line of its own applies to the next line.

#include "analysis/rendering/code_listing.h"

namespace raft {

/// Whether the function is in code/raft/, or in a reader's copy of its Raft.
bool is_library_function(const marks::Function& function);

/// Sets `folded` and `incidental` for each function of a library step, and removes the marks.
void fold_library_functions(CodeListing& listing);

}  // namespace raft
