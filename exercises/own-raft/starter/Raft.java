// Your own Raft. Fill in the handlers of Server; the types and the I/O below them are complete.
//
// The book's page "Your own Raft: the protocol" (exercises/own-raft/protocol.md) describes every
// input and reply. Levels 1 to 3 need only its sections on inputs and elections.
//
// This file is compiled as Java 17, with any other .java files beside it. Don't give it a package.

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.*;

/**
 * One server. Add the fields that you need. Its state is reported to the grader after every step,
 * and a handler does everything else through reply, save() and send(), for example:
 *
 * <pre>
 * state.role = Role.CANDIDATE;
 * save().currentTerm = state.currentTerm = 1;
 * save().votedFor = state.votedFor = id;
 * reply.wakeAt = now + 200;
 * send(2, new RequestVote(1, 0, 0, false));
 * </pre>
 *
 * Runs must be repeatable, so don't use threads or the clock, or send in the order of a Set.of() or
 * Map.of(). Compare a boxed Long or Integer with equals(), because == fails above 127.
 */
final class Server {
  // The later levels that you want graded: "snapshots", "sessions", "reads" and "preVote".
  static final List<String> FEATURES = List.of();
  static final int NONE = 0; // stands for no server; IDs start at 1

  final State state = new State();
  final int id;
  final List<Integer> voters; // includes this server, until level 15
  final Settings settings;
  final Random random; // use no other source of randomness
  long now; // milliseconds since this server started
  Reply reply; // empty at the start of each step

  Server(int id, List<Integer> voters, Settings settings, long seed) {
    this.id = id;
    this.voters = voters;
    this.settings = settings;
    this.random = new Random(seed);
  }

  void send(int to, Message message) {
    reply.messages.add(Raft.encode(to, message));
  }

  Save save() {
    if (reply.save == null) reply.save = new Save();
    return reply.save;
  }

  // ---- Elections: levels 1 to 3

  void onStart(Saved saved) {
    // Restore the term, the vote and the log from saved. Set reply.wakeAt.
  }

  void onWake() {
    // The time has reached your wakeAt. Check your timers, and set reply.wakeAt again.
  }

  void onElectionTimeout() {
    // Start an election now, unless you are the leader.
  }

  void onHeartbeatTimeout() {
    // Send heartbeats now, if you are the leader.
  }

  void onMessage(int from, Message message) {
    // Handle a message. Test its type with: if (message instanceof RequestVote request) ...
  }

  // ---- The log: from level 4

  void onPropose(List<String> commands) {
    // A leader appends one entry for each command. Set reply.answer to "ok" or "notLeader".
  }

  // ---- Membership: level 15

  void onReconfigure(List<Integer> newVoters) {
    // Change the membership to these servers. Set reply.answer to "ok", or to the reason not to.
  }

  // ---- Later chapters: these are called only for your FEATURES

  void onSnapshot(Snapshot snapshot) {
    // The store has taken this snapshot. Discard the entries that it covers.
  }

  void onApply(long session, long number, String result) {
    // The store is about to apply a session's command. Set reply.cachedResult for a duplicate.
  }

  void onRead(long readId) {
    // A client wants to read. Add a response to reply.reads, in this step or a later one.
  }
}

// ---- The protocol's types. Their fields are sent as JSON, so don't add or rename any.

enum Role { FOLLOWER, CANDIDATE, LEADER }

/** The part of a server that the grader checks. */
final class State {
  Role role = Role.FOLLOWER;
  long currentTerm;
  int votedFor = Server.NONE;
  int leader = Server.NONE; // of the current term, if known
  Set<Integer> votes = new TreeSet<>(); // on a candidate: the servers that voted for it

  // From level 4
  long lastLogIndex;
  long lastLogTerm;
  long commitIndex;

  // Level 15
  Set<Integer> catchingUp = new TreeSet<>();
}

/** A message between servers. */
sealed interface Message {
  long term();
}

/** Pass false for transfer, which is optional and marks a forced election. */
record RequestVote(long term, long lastLogIndex, long lastLogTerm, boolean transfer)
    implements Message {}

record RequestVoteReply(long term, boolean voteGranted) implements Message {}

record AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<Entry> entries,
    long leaderCommit) implements Message {
  AppendEntries {
    entries = List.copyOf(entries); // a subList() of your log would change with the log
  }
}

/** Set matchIndex on success. The last three fields are optional hints in a rejection, or 0. */
record AppendEntriesReply(long term, boolean success, long matchIndex, long prevLogIndex,
    long conflictIndex, long conflictTerm) implements Message {}

record InstallSnapshot(long term, Snapshot snapshot) implements Message {}

record VerifyLeader(long term, long round) implements Message {}

record VerifyLeaderReply(long term, long round) implements Message {}

record RequestPreVote(long term, long lastLogIndex, long lastLogTerm) implements Message {}

record RequestPreVoteReply(long term, boolean voteGranted) implements Message {}

/** A log entry. Its command or its configuration is null, and in a no-op both are. */
record Entry(long term, String command, Configuration configuration) {}

/** A cluster's membership. oldVoters is empty except during joint consensus. */
record Configuration(List<Integer> voters, List<Integer> oldVoters) {}

/** Describes a snapshot. The grader keeps its data. */
record Snapshot(long lastIncludedIndex, long lastIncludedTerm, Configuration configuration) {}

/** Written to disk before the messages are sent. If you set currentTerm, set votedFor too. */
final class Save {
  long currentTerm;
  int votedFor;
  LogChange log; // covers all of this step's changes
  boolean snapshot; // saves the snapshot in this input
}

/** Deletes the saved entries at index from and above, and appends these entries. */
record LogChange(long from, List<Entry> entries) {
  LogChange {
    entries = List.copyOf(entries);
  }
}

/** What a starting server finds on its disk. votedFor may be NONE, and snapshot may be null. */
record Saved(long currentTerm, int votedFor, List<Entry> log, Snapshot snapshot) {}

/** The same on every server. Times are in milliseconds. */
record Settings(int electionTimeoutMin, int electionTimeoutMax, int heartbeatInterval,
    int maxEntriesPerMessage) {}

/** The response to a client's read. readIndex is -1 if you are not the leader. */
record Read(long id, long readIndex) {}

/** One line from the grader. */
record Input(String type, int server, long now, List<Integer> voters, long seed, Settings settings,
    Saved saved, Object message, List<String> commands, Snapshot snapshot, long session,
    long number, String result, long id) {}

/** One line to the grader. A null field is left out. */
final class Reply {
  State state;
  Save save;
  final List<Object> messages = new ArrayList<>();
  Long wakeAt; // a time, not a delay; null keeps the last one
  String answer;
  final List<Read> reads = new ArrayList<>();
  String cachedResult;
}

// ---- The I/O: one JSON line in, one JSON line out

public final class Raft {
  private static final Map<Integer, Server> SERVERS = new HashMap<>();
  private static final Map<String, Class<?>> MESSAGE_TYPES = new HashMap<>();

  public static void main(String[] arguments) throws IOException {
    for (Class<?> type : Message.class.getPermittedSubclasses()) {
      MESSAGE_TYPES.put(type.getName(), type);
    }
    var inputs = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var replies = new FileOutputStream(FileDescriptor.out); // unbuffered
    System.setErr(
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    System.setOut(System.err); // so that you can debug with System.out.println
    for (String line = inputs.readLine(); line != null; line = inputs.readLine()) {
      Object reply = handle((Input) Json.convert(Json.parse(line), Input.class));
      replies.write(Json.write(reply).concat("\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private static Object handle(Input input) {
    if (input.type().equals("hello")) return Map.of("features", Server.FEATURES);
    if (input.type().equals("start")) {
      SERVERS.put(input.server(),
          new Server(input.server(), input.voters(), input.settings(), input.seed()));
    }
    Server server = SERVERS.get(input.server());
    server.now = input.now();
    server.reply = new Reply();
    switch (input.type()) {
      case "start" -> server.onStart(input.saved());
      case "wake" -> server.onWake();
      case "electionTimeout" -> server.onElectionTimeout();
      case "heartbeatTimeout" -> server.onHeartbeatTimeout();
      case "message" -> deliver(server, (Map<?, ?>) input.message());
      case "propose" -> server.onPropose(input.commands());
      case "reconfigure" -> server.onReconfigure(input.voters());
      case "snapshot" -> server.onSnapshot(input.snapshot());
      case "apply" -> server.onApply(input.session(), input.number(), input.result());
      case "read" -> server.onRead(input.id());
    }
    server.reply.state = server.state;
    return server.reply;
  }

  private static void deliver(Server server, Map<?, ?> fields) {
    server.onMessage((int) Json.convert(fields.get("from"), int.class),
        (Message) Json.convert(fields, MESSAGE_TYPES.get(fields.get("type"))));
  }

  static Map<String, Object> encode(int to, Message message) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("type", message.getClass().getName());
    fields.put("to", to);
    fields.putAll(Json.fieldsOf(message));
    return fields;
  }
}

/** A small JSON reader and writer, because the JDK has none. */
final class Json {
  private static final Map<Class<?>, List<Field>> FIELDS = new HashMap<>();

  private final String text;
  private int position;

  private Json(String text) {
    this.text = text;
  }

  /** Returns a Map, List, String, Long, Double, Boolean or null. */
  static Object parse(String text) {
    Json reader = new Json(text);
    Object value = reader.readValue();
    reader.skipSpace();
    if (reader.position < text.length()) throw reader.expected("the end of the line");
    return value;
  }

  /** Converts a parsed value to a record, list or primitive. A missing primitive is 0 or false. */
  static Object convert(Object value, Type type) {
    if (type == long.class) return value == null ? 0 : (long) value;
    if (type == boolean.class) return Boolean.TRUE.equals(value);
    if (type == int.class || type == Integer.class) {
      return value == null ? 0 : Math.toIntExact((long) value);
    }
    if (value instanceof List<?> items && type instanceof ParameterizedType list) {
      List<Object> converted = new ArrayList<>();
      for (Object item : items) converted.add(convert(item, list.getActualTypeArguments()[0]));
      return converted;
    }
    if (value instanceof Map<?, ?> map && type instanceof Class<?> target && target.isRecord()) {
      List<Field> fields = declaredFields(target);
      Class<?>[] types = new Class<?>[fields.size()];
      Object[] values = new Object[fields.size()];
      for (int i = 0; i < values.length; i++) {
        types[i] = fields.get(i).getType();
        values[i] = convert(map.get(fields.get(i).getName()), fields.get(i).getGenericType());
      }
      try {
        return target.getDeclaredConstructor(types).newInstance(values);
      } catch (ReflectiveOperationException error) {
        throw new IllegalStateException(error);
      }
    }
    return value;
  }

  /** Returns one line of ASCII. An enum is its name in lower case, and an object is its fields. */
  static String write(Object value) {
    StringBuilder out = new StringBuilder();
    write(value, out);
    return out.toString();
  }

  /** Returns the fields that are not null, by name. */
  static Map<String, Object> fieldsOf(Object object) {
    Map<String, Object> values = new LinkedHashMap<>();
    try {
      for (Field field : declaredFields(object.getClass())) {
        Object value = field.get(object);
        if (value != null) values.put(field.getName(), value);
      }
    } catch (IllegalAccessException error) {
      throw new IllegalStateException(error);
    }
    return values;
  }

  private static List<Field> declaredFields(Class<?> type) {
    List<Field> fields = FIELDS.get(type);
    if (fields == null) {
      fields = new ArrayList<>();
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())) continue;
        field.setAccessible(true);
        fields.add(field);
      }
      FIELDS.put(type, fields);
    }
    return fields;
  }

  private static void write(Object value, StringBuilder out) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      out.append(value);
    } else if (value instanceof String string) {
      writeString(string, out);
    } else if (value instanceof Enum<?> constant) {
      writeString(constant.name().toLowerCase(Locale.ROOT), out);
    } else if (value instanceof Collection<?> items) {
      String separator = "";
      out.append('[');
      for (Object item : items) {
        write(item, out.append(separator));
        separator = ",";
      }
      out.append(']');
    } else {
      Map<?, ?> members = value instanceof Map<?, ?> map ? map : fieldsOf(value);
      String separator = "";
      out.append('{');
      for (Map.Entry<?, ?> member : members.entrySet()) {
        writeString(member.getKey().toString(), out.append(separator));
        write(member.getValue(), out.append(':'));
        separator = ",";
      }
      out.append('}');
    }
  }

  private static void writeString(String string, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < string.length(); i++) {
      char c = string.charAt(i);
      if (c == '"' || c == '\\') out.append('\\').append(c);
      else if (c < ' ' || c > '~') out.append("\\u").append(HexFormat.of().toHexDigits(c));
      else out.append(c);
    }
    out.append('"');
  }

  private Object readValue() {
    if (accept("{")) return readObject();
    if (accept("[")) return readArray();
    if (accept("\"")) return readString();
    if (accept("true")) return true;
    if (accept("false")) return false;
    if (accept("null")) return null;
    return readNumber();
  }

  private Map<String, Object> readObject() {
    Map<String, Object> members = new LinkedHashMap<>();
    if (accept("}")) return members;
    do {
      require("\"");
      String name = readString();
      require(":");
      members.put(name, readValue());
    } while (accept(","));
    require("}");
    return members;
  }

  private List<Object> readArray() {
    List<Object> items = new ArrayList<>();
    if (accept("]")) return items;
    do {
      items.add(readValue());
    } while (accept(","));
    require("]");
    return items;
  }

  private String readString() {
    StringBuilder string = new StringBuilder();
    for (char c = nextInString(); c != '"'; c = nextInString()) {
      string.append(c == '\\' ? readEscape() : c);
    }
    return string.toString();
  }

  private char readEscape() {
    char letter = nextInString();
    int index = "\"\\/bfnrt".indexOf(letter);
    if (index >= 0) return "\"\\/\b\f\n\r\t".charAt(index);
    if (letter != 'u') throw expected("an escape sequence");
    int code = 0;
    for (int i = 0; i < 4; i++) {
      char digit = nextInString();
      if (!HexFormat.isHexDigit(digit)) throw expected("a hexadecimal digit");
      code = 16 * code + HexFormat.fromHexDigit(digit);
    }
    return (char) code;
  }

  private char nextInString() {
    if (position == text.length()) throw expected("a closing quote");
    return text.charAt(position++);
  }

  private Object readNumber() {
    int start = position;
    boolean isInteger = true;
    while (position < text.length() && "0123456789-+.eE".indexOf(text.charAt(position)) >= 0) {
      if (".eE".indexOf(text.charAt(position++)) >= 0) isInteger = false;
    }
    try {
      if (isInteger) return Long.parseLong(text, start, position, 10);
      return Double.parseDouble(text.substring(start, position));
    } catch (NumberFormatException error) {
      String what = position == start ? "a value" : "a 64-bit number";
      position = start;
      throw expected(what);
    }
  }

  private void skipSpace() {
    while (position < text.length() && text.charAt(position) <= ' ') position++;
  }

  private boolean accept(String token) {
    skipSpace();
    boolean found = text.startsWith(token, position);
    if (found) position += token.length();
    return found;
  }

  private void require(String token) {
    if (!accept(token)) throw expected(token);
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException(
        "invalid JSON: expected " + what + " at column " + (position + 1) + " of " + text);
  }
}
