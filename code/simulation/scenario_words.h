#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario_words.h.

#include "scenario/completion.h"
#include "scenario/scenario_words.h"
#include "text/nearest_word.h"
