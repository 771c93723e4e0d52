#pragma once
/// @file
/// Takes connections, and leaves some of the process's files to the rest of it. Every connection is
/// a file to the system, and so is the log: a member that has no file left stops. gRPC has no limit
/// of its own, and at the first connection too many it stops listening, for good and without a
/// word.

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <expected>
#include <functional>
#include <list>
#include <map>
#include <set>
#include <string>

#include "raftd/base/throttled_warning.h"

namespace raft::service {

/// How many of its files the process may have open when one more client comes. The rest is for
/// the log and the other members.
inline constexpr double share_of_clients = 0.75;

/// Who is at the other end of this file; nobody, if it is no connection. From any thread.
boost::asio::ip::tcp::endpoint caller_at(int file);
/// The same as text, such as "10.0.0.7:41234" or "[::1]:41234".
std::string caller_name(int file);

/// Belongs to the thread that runs the context.
class Acceptor {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  /// A connection that is `over_limit` should get a health check or an error and nothing else. The
  /// acceptor closes it after five seconds, or sooner if many more arrive.
  using Handler = std::function<void(Socket, bool over_limit)>;

  /// @param context  outlives it
  /// @param share    of the files that the process may have, from 0 to 1. Whoever comes when so
  ///                 many are open is over the limit
  Acceptor(boost::asio::io_context& context, double share, Handler handler);

  /// From now on somebody who calls there waits until he is accepted.
  /// @param address  "127.0.0.1:2379"; port 0 takes a free one. A host name stands for all of its
  ///                 addresses that this machine has
  /// @param handler  if set, takes this address's connections instead of the acceptor's own
  /// @return or what the system says against it
  std::expected<void, std::string> listen(const std::string& address, const Handler& handler = {});
  void begin();
  void end();
  /// Calls end(), and ends the input of each connection, whoever owns it now. Blocks until their
  /// owners have closed them, and after `grace` shuts down the rest.
  void drain(std::chrono::milliseconds grace);
  /// Keeps each connection from becoming readable, whichever thread owns it now, unless the client
  /// closes it or fills its receive buffer. O(open files).
  void pause_input();
  void resume_input();
  /// Whether the kernel has yet to send some output of a connection. O(open files).
  bool has_unsent_output() const;
  /// Shuts down each connection, whichever thread owns it now. O(open files).
  void disconnect_all();
  /// Shuts down each connection whose remote end is `chosen`, whoever owns it now, and discards
  /// its unread input. O(open files).
  void hang_up_if(const std::function<bool(const boost::asio::ip::tcp::endpoint&)>& chosen);
  /// For ten seconds new connections from this machine are hung up on. Those that are open stay.
  void bar(const boost::asio::ip::address& machine);
  /// It has done what an honest client does seldom. The third time within ten seconds it is barred.
  void warn(const boost::asio::ip::address& machine);

  /// What the limit on open files leaves for a connection.
  enum class Room : std::uint8_t { enough, over_limit, none };
  /// Accounts for a further `file` that the connection on `socket` needs, and may renumber it. With
  /// `over_limit`, the rules of `Handler` apply. With `none`, the caller must close both.
  Room add_file(int socket, int& file);

  /// Of the first address.
  std::uint16_t port() const { return ports_.front().acceptor.local_endpoint().port(); }
  /// The file descriptor of the first address.
  int listening_socket() { return ports_.front().acceptor.native_handle(); }

 private:
  struct Port {
    explicit Port(boost::asio::io_context& context) : acceptor(context), pause(context) {}

    boost::asio::ip::tcp::acceptor acceptor;
    boost::asio::steady_timer pause;
    Handler handler;  // may be empty
  };

  struct Offender {
    int offences = 0;
    std::chrono::steady_clock::time_point forgiven_at = {};
  };

  struct ExcessConnection {
    int file;
    boost::asio::ip::tcp::endpoint caller;
    std::chrono::steady_clock::time_point deadline;
  };

  boost::system::error_code bind(const boost::asio::ip::tcp::endpoint& endpoint);
  void for_each_connection(const std::function<void(int file)>& use) const;
  void set_low_water_mark(int bytes) const;
  void forgive();
  void admit(Socket socket, const Handler& handler);
  Room find_room(int socket, int file);
  void close_excess();
  void accept(Port& port);
  void accept_later(Port& port);

  boost::asio::io_context& context_;
  int most_files_;
  int max_excess_;
  Handler handler_;
  std::list<Port> ports_;
  std::set<std::uint16_t> port_numbers_;  // still known after end()
  int highest_file_ = 0;
  std::map<boost::asio::ip::address, Offender> offenders_;
  std::deque<ExcessConnection> excess_;  // over the limit, oldest first
  boost::asio::steady_timer excess_timer_;
  ThrottledWarning limit_warning_;
  bool ends_ = false;
};

}  // namespace raft::service
