#pragma once
/// @file
/// A sorted table that is cheap to copy: a copy-on-write B+ tree. A copy shares all nodes with the
/// original, and a change first copies the shared nodes on its path from the root. A snapshot can
/// therefore keep the state of one moment while writes continue.

#include <algorithm>
#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace raft::store {

/// The order in which a scan visits items.
enum class Direction : std::uint8_t { ascending, descending };

/// The summary of a table that needs none. Other summaries have the same three functions.
struct NoSummary {
  /// The summary of a single item.
  template <class Item>
  static NoSummary of(const Item&) {
    return {};
  }
  void add(const NoSummary&) {}
  void remove(const NoSummary&) {}
};

/// Items sorted by `order_of`, a member or function that gives an item's sort key (its "place").
/// Several items may have the same place. The table maintains a `Summary` of each subtree, which
/// lets scan() skip it. A regular value.
///
/// One thread creates, changes and destroys a table and all its copies, because a change relies on
/// the nodes' reference counts. Other threads may read a copy that is not being changed. While that
/// copy exists, they may also make and change their own copies of it.
///
/// Copying is O(1). Lookup, insertion and erasure are O(log n).
template <class Item, auto order_of, class Summary = NoSummary>
class SortedTable {
  using Place = std::remove_cvref_t<std::invoke_result_t<decltype(order_of), const Item&>>;

  struct Node;
  struct Child {
    // No item of this child is after `last`, and no item of a later child is before it. A node's
    // last child does not use it.
    std::conditional_t<std::same_as<Place, std::string_view>, std::string, Place> last = {};
    std::shared_ptr<Node> node = {};
    [[no_unique_address]] Summary summary = {};
  };
  // A leaf has only items, and an inner node has only children. No node is empty.
  struct Node {
    std::vector<Item> items = {};
    std::vector<Child> children = {};

    bool is_leaf() const { return children.empty(); }
    std::size_t width() const { return is_leaf() ? items.size() : children.size(); }
    // Large items get smaller leaves, because an insertion moves half of a leaf.
    std::size_t max_width() const { return is_leaf() && sizeof(Item) > 64 ? 32 : 64; }
  };
  // Each further level takes at least 16 times as many insertions, so this is never reached.
  static constexpr std::size_t max_depth = 16;

 public:
  /// Valid until the table changes.
  class Iterator {
   public:
    using iterator_category = std::forward_iterator_tag;
    using value_type = Item;
    using difference_type = std::ptrdiff_t;
    using pointer = const Item*;
    using reference = const Item&;

    Iterator() = default;

    reference operator*() const { return leaf_->items[at_]; }
    pointer operator->() const { return &**this; }
    Iterator& operator++() {
      if (++at_ == leaf_->items.size()) next_leaf();
      return *this;
    }
    Iterator operator++(int) { return std::exchange(*this, ++Iterator(*this)); }
    friend bool operator==(const Iterator& a, const Iterator& b) {
      return a.leaf_ == b.leaf_ && a.at_ == b.at_;
    }

   private:
    friend SortedTable;

    // Leaves have no links to their neighbors, because a shared leaf has different ones in each
    // copy. So this finds the deepest node of the path that has a further child.
    void next_leaf() {
      const Node* fork = nullptr;
      std::size_t fork_depth = 0;
      const Node* node = root_;
      for (std::size_t depth = 0; !node->is_leaf(); ++depth) {
        if (path_[depth] + 1U < node->children.size()) fork = node, fork_depth = depth;
        node = node->children[path_[depth]].node.get();
      }
      at_ = 0;
      leaf_ = fork == nullptr ? nullptr : fork->children[++path_[fork_depth]].node.get();
      for (; leaf_ != nullptr && !leaf_->is_leaf(); leaf_ = leaf_->children.front().node.get()) {
        path_[++fork_depth] = 0;
      }
    }

    const Node* root_ = nullptr;
    const Node* leaf_ = nullptr;                     // null at the end
    std::array<std::uint8_t, max_depth> path_ = {};  // the child taken at each depth
    std::size_t at_ = 0;                             // the index in the leaf
  };

  Iterator begin() const {
    const auto never = [](const auto&) { return false; };
    return search(never, never);
  }
  Iterator end() const { return {}; }
  std::size_t size() const { return size_; }
  bool empty() const { return root_ == nullptr; }
  /// The table must not be empty.
  const Item& back() const { return last_item(*root_); }

  /// The number of leaves. This and chunk() visit the inner nodes, so iterators are faster.
  std::size_t chunks() const { return empty() ? 0 : leaves(*root_); }
  /// The items of one leaf. The table consists of chunk(0), chunk(1), and so on.
  const std::vector<Item>& chunk(std::size_t number) const {
    const Node* node = root_.get();
    while (!node->is_leaf()) {
      auto child = node->children.begin();
      for (; number >= leaves(*child->node); ++child) number -= leaves(*child->node);
      node = child->node.get();
    }
    return node->items;
  }

  /// The first item that is not before `place`.
  Iterator from(const Place& place) const {
    return search([&](const Child& child) { return child.last < place; },
                  [&](const Item& item) { return place_of(item) < place; });
  }
  /// An item at `place`, or null if there is none. Valid until the table changes.
  const Item* find(const Place& place) const {
    const Iterator found = from(place);
    return found != end() && place_of(*found) == place ? &*found : nullptr;
  }
  /// The first item for which `before` is false; it must be false for all later items too. Unlike
  /// from(), this can distinguish items that have the same place. O(log n * log n).
  template <class Before>
  Iterator partition_point(const Before& before) const {
    return search([&](const Child& child) { return before(last_item(*child.node)); }, before);
  }

  /// Calls `visit(item)` for the items in [first, last) until it returns false. Before entering a
  /// subtree that is entirely in the range, calls `skip(summary)`, and omits the subtree if that
  /// returns true.
  template <class Skip, class Visit>
  void scan(Iterator first, Iterator last, Direction direction, Skip skip, Visit visit) const {
    if (first == last) return;
    scan_node(*root_, 0, &first, last == end() ? nullptr : &last, direction, skip, visit);
  }

  /// Inserts the item after all that have the same place.
  void insert(Item item) {
    const auto passes = [&](const Child& child) { return !(place_of(item) < child.last); };
    const auto follows = [&](const Item& other) { return !(place_of(item) < place_of(other)); };
    insert_after(passes, follows, item);
  }
  /// Inserts the item among those that have the same place. `less(a, b)` must order the whole
  /// table, consistently with the places.
  template <class Less>
  void insert(Item item, const Less& less) {
    const auto follows = [&](const Item& other) { return !less(item, other); };
    const auto passes = [&](const Child& child) {
      return !(place_of(item) < child.last) && follows(last_item(*child.node));
    };
    insert_after(passes, follows, item);
  }

  /// The item, for a change that affects neither its place nor its summary.
  Item& edit(Iterator at) { return own_path(at, nullptr); }
  /// Calls `change(item)`, which must not affect the item's place, and updates the summaries.
  template <class Change>
  void update(Iterator at, Change change) {
    std::array<Summary*, max_depth + 1> summaries = {};
    Item& item = own_path(at, summaries.data());
    const Summary before = Summary::of(item);
    change(item);
    for (Summary* const* summary = summaries.data(); *summary != nullptr; ++summary) {
      (*summary)->remove(before);
      (*summary)->add(Summary::of(item));
    }
  }

  void erase(Iterator at) { extract(at); }
  /// Erases the item and returns it.
  Item extract(Iterator at) {
    Item item = extract_from(own(root_), 0, at);
    while (root_->children.size() == 1) root_ = std::shared_ptr(root_->children.front().node);
    if (--size_ == 0) root_.reset();
    return item;
  }

  friend bool operator==(const SortedTable& a, const SortedTable& b) {
    return a.size_ == b.size_ && std::equal(a.begin(), a.end(), b.begin());
  }

 private:
  using ChildIterator = typename std::vector<Child>::iterator;

  static decltype(auto) place_of(const Item& item) { return std::invoke(order_of, item); }

  // Moves `item` into the table, after the children that it `passes` and the items that it
  // `follows`.
  template <class Passes, class Follows>
  void insert_after(const Passes& passes, const Follows& follows, Item& item) {
    if (empty()) root_ = std::make_shared<Node>();
    if (root_->width() == root_->max_width()) {
      auto root = std::make_shared<Node>();
      root->children.push_back({.node = std::move(root_)});
      root_ = std::move(root);
    }
    Node* node = &own(root_);
    bool rightmost = true;
    while (!node->is_leaf()) {
      auto child = std::partition_point(node->children.begin(), node->children.end() - 1, passes);
      rightmost = rightmost && child + 1 == node->children.end();
      if (const Node& next = *child->node; next.width() == next.max_width()) {
        child = split(*node, child, rightmost && next.is_leaf() && follows(next.items.back()));
        rightmost = rightmost && passes(*child);
        if (passes(*child)) ++child;
      }
      child->summary.add(Summary::of(item));
      node = &own(child->node);
    }
    node->items.insert(std::ranges::partition_point(node->items, follows), std::move(item));
    ++size_;
  }

  static const Item& last_item(const Node& node) {
    return node.is_leaf() ? node.items.back() : last_item(*node.children.back().node);
  }
  static std::size_t leaves(const Node& node) {
    if (node.is_leaf()) return 1;
    if (node.children.front().node->is_leaf()) return node.children.size();
    std::size_t count = 0;
    for (const Child& child : node.children) count += leaves(*child.node);
    return count;
  }

  static void prefetch_items(const Node& node) {
    constexpr std::size_t per_cache_line = std::max<std::size_t>(1, 64 / sizeof(Item));
    for (std::size_t i = 0; i < node.items.size(); i += per_cache_line) {
      __builtin_prefetch(&node.items[i]);
    }
  }

  template <class ChildBefore, class ItemBefore>
  Iterator search(const ChildBefore& child_before, const ItemBefore& item_before) const {
    Iterator found;
    if (empty()) return found;
    const Node* node = found.root_ = root_.get();
    for (std::size_t depth = 0; !node->is_leaf(); ++depth) {
      const auto& children = node->children;
      const auto child = std::partition_point(children.begin(), children.end() - 1, child_before);
      found.path_[depth] = static_cast<std::uint8_t>(child - children.begin());
      node = child->node.get();
    }
    const auto item = std::partition_point(node->items.begin(), node->items.end(), item_before);
    found.leaf_ = node;
    found.at_ = static_cast<std::size_t>(item - node->items.begin());
    if (item == node->items.end()) found.next_leaf();
    return found;
  }

  // `first` and `last` are null if that end of the range is outside this subtree. Returns false if
  // `visit` has ended the scan.
  template <class Skip, class Visit>
  static bool scan_node(const Node& node, std::size_t depth, const Iterator* first,
                        const Iterator* last, Direction direction, Skip& skip, Visit& visit) {
    std::size_t low = 0;
    std::size_t high = node.width();
    if (first != nullptr) low = node.is_leaf() ? first->at_ : first->path_[depth];
    if (last != nullptr) high = node.is_leaf() ? last->at_ : last->path_[depth] + 1U;
    for (std::size_t step = 0; low + step < high; ++step) {
      const std::size_t i = direction == Direction::ascending ? low + step : high - 1 - step;
      if (node.is_leaf()) {
        if (!visit(node.items[i])) return false;
        continue;
      }
      const Child& child = node.children[i];
      const Iterator* const begins = i == low ? first : nullptr;
      const Iterator* const ends = i + 1 == high ? last : nullptr;
      if (begins == nullptr && ends == nullptr && skip(child.summary)) continue;
      if (direction == Direction::ascending && begins == nullptr && i + 2 < high) {
        __builtin_prefetch(node.children[i + 2].node.get());
        prefetch_items(*node.children[i + 1].node);
      }
      if (!scan_node(*child.node, depth + 1, begins, ends, direction, skip, visit)) return false;
    }
    return true;
  }

  // Copies the node if another table shares it. Its parent must be unshared already.
  static Node& own(std::shared_ptr<Node>& node) {
    if (node.use_count() > 1) node = std::make_shared<Node>(*node);
    return *node;
  }
  // Unshares the path to an item. Stores the path's summaries in `summaries`, unless it is null.
  Item& own_path(const Iterator& at, Summary** summaries) {
    Node* node = &own(root_);
    for (std::size_t depth = 0; !node->is_leaf(); ++depth) {
      Child& child = node->children[at.path_[depth]];
      if (summaries != nullptr) summaries[depth] = &child.summary;
      node = &own(child.node);
    }
    return node->items[at.at_];
  }

  static Summary summary_of(const Node& node) {
    Summary summary;
    for (const Item& item : node.items) summary.add(Summary::of(item));
    for (const Child& child : node.children) summary.add(child.summary);
    return summary;
  }
  // Moves all elements but the first `keep` to the end of `to`.
  template <class T>
  static void move_tail(std::vector<T>& from, std::size_t keep, std::vector<T>& to) {
    const auto tail = from.begin() + static_cast<std::ptrdiff_t>(std::min(keep, from.size()));
    to.insert(to.end(), std::make_move_iterator(tail), std::make_move_iterator(from.end()));
    from.erase(tail, from.end());
  }

  // Splits a full child and returns the left part. When `appending` to the table, the new leaf
  // starts empty, so that a table filled in order has full leaves.
  static ChildIterator split(Node& parent, ChildIterator child, bool appending) {
    Node& left = own(child->node);
    Child right{.last = std::move(child->last), .node = std::make_shared<Node>()};
    const std::size_t keep = appending ? left.width() : left.width() / 2;
    move_tail(left.items, keep, right.node->items);
    move_tail(left.children, keep, right.node->children);
    if (left.is_leaf()) {
      child->last = place_of(left.items.back());
    } else {
      child->last = left.children.back().last;
    }
    child->summary = summary_of(left);
    right.summary = summary_of(*right.node);
    return parent.children.insert(child + 1, std::move(right)) - 1;
  }

  // Merges a child with the next one if the result has room to grow.
  static bool merge(Node& parent, ChildIterator child) {
    const auto next = child + 1;
    if (child->node->width() + next->node->width() > child->node->max_width() * 3 / 4) return false;
    Node& left = own(child->node);
    Node& right = own(next->node);
    if (!left.is_leaf()) left.children.back().last = std::move(child->last);
    move_tail(right.items, 0, left.items);
    move_tail(right.children, 0, left.children);
    child->last = std::move(next->last);
    child->summary.add(next->summary);
    parent.children.erase(next);
    return true;
  }

  static Item extract_from(Node& node, std::size_t depth, const Iterator& at) {
    if (node.is_leaf()) {
      Item item = std::move(node.items[at.at_]);
      node.items.erase(node.items.begin() + static_cast<std::ptrdiff_t>(at.at_));
      return item;
    }
    const auto child = node.children.begin() + at.path_[depth];
    Node& below = own(child->node);
    Item item = extract_from(below, depth + 1, at);
    child->summary.remove(Summary::of(item));
    if (below.width() == 0) {
      node.children.erase(child);
    } else if (below.width() < below.max_width() / 4) {
      const bool merged = child != node.children.begin() && merge(node, child - 1);
      if (!merged && child + 1 != node.children.end()) merge(node, child);
    }
    return item;
  }

  std::shared_ptr<Node> root_;  // null if the table is empty
  std::size_t size_ = 0;
};

}  // namespace raft::store
