/**
 * Looks up the recorded steps of a run. A step is one input to one server, with the variables and
 * the lines of code that it involved. The JSON stores each distinct item once, and refers to it by
 * its index.
 */

/**
 * @typedef {import('../drawing/model.js').Model} Model
 * @typedef {{ name: string, path: string, lines: Record<number, string> }} SourceFile
 * @typedef {[name: string, value: string, after?: string]} Value
 *
 * @typedef {object} RecordingData
 * @property {SourceFile[]} files
 * @property {{ name: string, file: number, line: number, marks: string,
 *   labels: Record<number, string>, folded?: boolean }[]} functions
 * @property {number[][]} paths
 * @property {[heading: string, fields: number[]][]} inputs
 * @property {Value[]} values
 * @property {number[][]} states
 * @property {[events: number[], input: number, state: number, path: number][]} steps
 * @property {([ticks: number, electionTimeout: string] | null)[]} [timers]
 * @property {[position: number, index: number, server: string, time: number, input: number,
 *   state: number, path: number][]} [silent]
 *
 * @typedef {object} Line
 * @property {SourceFile} file
 * @property {number} number
 * @property {string} text
 * @property {string} status ran, skipped, disabled, crashed, hidden or neutral
 * @property {string} label the outcome of an `if`, or a count
 *
 * @typedef {{ name: string, lines: Line[], folded: boolean }} Call all calls of one function
 *
 * @typedef {object} Step
 * @property {number} index in `steps`; for a silent step, the index of the next one
 * @property {number[]} events their numbers, ascending; a silent step has none
 * @property {number} time in microseconds
 * @property {string} server
 * @property {string} heading
 * @property {Value[]} fields
 * @property {Value[]} variables
 * @property {Call[]} calls
 * @property {string} [electionTimeout] after the step, even if `variables` omits it
 * @property {any[]} sent the events of the messages that it sent
 * @property {string} [error] why the server stopped, or refused to start
 */

const statuses = { r: 'ran', '.': 'skipped', x: 'disabled', '!': 'crashed', h: 'hidden' };

/** @type {(line: Line) => boolean} */
export const hasRun = ({ status }) => status === 'ran' || status === 'crashed';

/** @type {(line: Line) => string} */
export const lineKey = ({ file, number }) => `${file.path}:${number}`;

/** @type {(step: Step) => Line | undefined} */
export const crashedLine = ({ calls }) =>
  calls.flatMap(({ lines }) => lines).find(({ status }) => status === 'crashed');

export class Recording {
  /**
   * @param {RecordingData} data
   * @param {Model} model
   */
  constructor(data, model) {
    const calls = data.functions.map((each) => callOf(each, data.files[each.file]));
    const paths = data.paths.map((path) => path.map((i) => calls[i]));
    this.model = model;
    /** @type {(ids: number[]) => Pick<Step, 'heading' | 'fields' | 'variables' | 'calls'>} */
    const contents = ([input, state, path]) => ({
      heading: data.inputs[input][0],
      fields: data.inputs[input][1].map((i) => data.values[i]),
      variables: data.states[state].map((i) => data.values[i]),
      calls: paths[path],
    });
    /** @type {Step[]} */
    this.steps = data.steps.map(([events, ...ids], index) => ({
      index,
      events,
      time: model.events[events[0] - 1].t,
      server: model.events[events[0] - 1].server,
      ...contents(ids),
      electionTimeout: data.timers?.[index]?.[1],
      ...resultsOf(events.map((n) => model.events[n - 1]).filter(Boolean)),
    }));
    /** @type {Map<number, Step>} the differing steps that have no event, by trace position */
    this.silent = new Map(data.silent?.map(([position, index, server, time, ...ids]) =>
      [position, { index, events: [], time, server, ...contents(ids), sent: [] }]));
    this.byEvent = new Map(this.steps.flatMap((step) => step.events.map((n) => [n, step])));
  }

  /**
   * The step of the last event up to `n` that has one, optionally only on `server`.
   * @param {number} n
   * @param {string} [server]
   * @returns {Step | null}
   */
  stepAt(n, server) {
    for (let m = n; m > 0; --m) {
      const step = this.byEvent.get(m);
      if (step && (!server || step.server === server)) return step;
    }
    return null;
  }

  /**
   * The step that explains a selection after `n` events. For a message, that is the step that
   * received it, or until then the step that sent it.
   * @param {{ kind: string, name?: string, id?: number, n?: number } | null} choice
   * @param {number} n
   * @returns {Step | null}
   */
  stepFor(choice, n) {
    if (choice?.kind === 'server') return this.stepAt(n, choice.name);
    if (choice?.kind === 'event') {
      // A violation is found right after the step that caused it. A fault has no step.
      const isViolation = this.model.events[choice.n - 1].kind === 'violated';
      return isViolation ? this.stepAt(choice.n) : this.byEvent.get(choice.n) ?? null;
    }
    if (choice?.kind !== 'message') return this.stepAt(n);
    const { sent, end } = this.model.flights.get(choice.id);
    return (end?.seq <= n && this.byEvent.get(end.seq)) || this.byEvent.get(sent.seq) || null;
  }

  /**
   * @param {Line} line
   * @returns {Step[]}
   */
  stepsThatRan({ file, number, status }) {
    /** @type {(call: Call) => boolean} */
    const ranIn = ({ lines }) => {
      const line = lines[number - lines[0].number];
      // A signature, brace or comment stands for its function.
      return line?.file === file && (status === 'neutral' || hasRun(line));
    };
    return this.steps.filter(({ calls }) => calls.some(ranIn));
  }
}

/** @type {(events: any[]) => Pick<Step, 'sent' | 'error'>} */
function resultsOf(events) {
  const stop = events.find(({ kind }) => kind === 'stopped');
  return {
    sent: events.filter(({ kind }) => kind === 'sent'),
    error: stop && `${stop.server} ${stop.at_start ? 'refuses to start' : 'stops'}: ${stop.why}`,
  };
}

/** @type {(recorded: RecordingData['functions'][number], file: SourceFile) => Call} */
const callOf = ({ name, line, marks, labels, folded = false }, file) => ({
  name,
  folded,
  lines: [...marks].map((mark, i) => ({
    file,
    number: line + i,
    text: file.lines[line + i] ?? '',
    status: statuses[mark] ?? 'neutral',
    label: labels[line + i] ?? '',
  })),
});
