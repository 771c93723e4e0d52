// Your own Raft. Fill in the handlers of Server; the I/O at the end of the file is complete.
//
// The book's page "Your own Raft: the protocol" (exercises/own-raft/protocol.md) describes every
// input and reply. Levels 1 to 3 need only its first section.

/* global process */
/* eslint no-unused-vars: ["error", { "args": "none" }] */

/** @typedef {Record<string, any>} Json */

/** @type {string[]} The later levels to grade: "snapshots", "sessions", "reads" and "preVote". */
const FEATURES = [];

// One server. A handler responds by filling in this.reply, for example:
//
//   this.reply.state = { role: "candidate", currentTerm: 1, votedFor: 1, votes: [1] };
//   this.reply.save = { currentTerm: 1, votedFor: 1 };
//   this.reply.wakeAt = this.now + 200;
//   this.send({ type: "RequestVote", to: 2, term: 1, lastLogIndex: 0, lastLogTerm: 0 });
class Server {
  /** @param {Json} start */
  constructor(start) {
    this.id = start.server;
    this.voters = start.voters; // includes this server, until level 15
    // electionTimeoutMin, electionTimeoutMax, heartbeatInterval and maxEntriesPerMessage
    this.settings = start.settings;
    this.random = seededRandom(start.seed); // use this.random(min, max), never Math.random()
    this.now = 0; // milliseconds since this server started
    /** @type {Json} Empty at the start of each step. */
    this.reply = {};
  }

  /** @param {Json} message */
  send(message) {
    (this.reply.messages ??= []).push(message);
  }

  // ---- Elections: levels 1 to 3

  /** @param {Json} saved */
  onStart(saved) {
    // Restore currentTerm, votedFor and log from `saved`. Report your state, and set wakeAt.
  }

  onWake() {
    // The time has reached your wakeAt. Check your timers, and set wakeAt again.
  }

  onElectionTimeout() {
    // Start an election now, unless you are the leader.
  }

  onHeartbeatTimeout() {
    // Send heartbeats now, if you are the leader.
  }

  /** @param {Json} message */
  onMessage(message) {
    // Handle a message. Each has `type`, `from` and `term`, and the fields of its type.
  }

  // ---- The log: from level 4

  /** @param {string[]} commands */
  onPropose(commands) {
    // A leader appends one entry for each command. Set `answer` to "ok" or "notLeader".
  }

  // ---- Membership: level 15

  /** @param {number[]} voters */
  onReconfigure(voters) {
    // Change the membership to these servers. Set `answer` to "ok", or to the reason not to.
  }

  // ---- Later chapters: these are called only for your FEATURES

  /** @param {Json} snapshot */
  onSnapshot(snapshot) {
    // The store has taken this snapshot. Discard the entries that it covers.
  }

  /** @param {number} session @param {number} number @param {string} result */
  onApply(session, number, result) {
    // The store is about to apply a session's command. Set `cachedResult` for a duplicate.
  }

  /** @param {number} id */
  onRead(id) {
    // A client wants to read. Respond in `reads`, in this step or a later one.
  }
}

/**
 * Returns a function that picks an integer from min to max, both included. Math.random() takes no
 * seed, so the grader could not repeat a run that used it.
 * @param {number} seed
 * @returns {(min: number, max: number) => number}
 */
function seededRandom(seed) {
  let state = seed % 2147483647 || 1;
  return (min, max) => {
    state = (state * 48271) % 2147483647;
    return min + (state % (max - min + 1));
  };
}

// ---- The protocol: one input in, one reply out

/** @type {Map<number, Server>} */
const servers = new Map();

/** @param {Json} input @returns {Json} */
function handle(input) {
  if (input.type === "hello") return { features: FEATURES };
  if (input.type === "start") servers.set(input.server, new Server(input));
  const server = /** @type {Server} */ (servers.get(input.server));
  server.now = input.now;
  server.reply = {};
  if (input.type === "start") server.onStart(input.saved);
  else if (input.type === "wake") server.onWake();
  else if (input.type === "electionTimeout") server.onElectionTimeout();
  else if (input.type === "heartbeatTimeout") server.onHeartbeatTimeout();
  else if (input.type === "message") server.onMessage(input.message);
  else if (input.type === "propose") server.onPropose(input.commands);
  else if (input.type === "reconfigure") server.onReconfigure(input.voters);
  else if (input.type === "snapshot") server.onSnapshot(input.snapshot);
  else if (input.type === "apply") server.onApply(input.session, input.number, input.result);
  else if (input.type === "read") server.onRead(input.id);
  return server.reply;
}

// ---- Stdin and stdout, under Node. A web page calls handle() directly.

if (typeof process !== "undefined") {
  console.log = console.error; // so that you can debug with console.log()
  import("node:readline").then(({ createInterface }) => {
    createInterface({ input: process.stdin }).on("line", (line) => {
      process.stdout.write(JSON.stringify(handle(JSON.parse(line))) + "\n");
    });
  });
}
