/** The drawing of a report, on the page that contains this file and in the console of the lab. */

/**
 * A report, as `/-/lab/report.json` answers. Times are seconds since the begin, latencies milliseconds.
 *
 * @typedef {{operation: string, zone: string, count: number, p50: number, p90: number, p99: number, max: number}} Latency
 * @typedef {{at: number, latency: number, zone: string, outcome: string, failed: boolean, faults: string[]}} Step
 * @typedef {{operation: string, bucket: string, key: string, client: string, attempts: Step[]}} Way
 * @typedef {{step: number, succeeded: number[], retried: number[], errors: Record<string, number[]>, slowest: number[], answers: string[]}} Timeline
 * @typedef {{operation: string, bucket: string, key: string, refusal: string, next: string, applied: 'ONCE' | 'TWICE' | 'UNCLEAR'}} LostAnswer
 * @typedef {object} Report
 * @property {string} title
 * @property {string} began
 * @property {number} seconds
 * @property {{requests: number, failed: number, recovered: number}} totals
 * @property {number} writePause
 * @property {{text: string, begin: number, end: number, contact: {unmet: string}}[]} faults
 * @property {Timeline} timeline
 * @property {Latency[]} latency
 * @property {Latency[]} attempts
 * @property {Way[]} failed
 * @property {Way[]} recovered
 * @property {{expectation: string, held: boolean, found: string}[]} expectations
 * @property {{count: number, named: LostAnswer[]}} [lostAnswers] only in the report of `lab run`
 * @property {string} [replay] only in the report of `lab run`
 */

const LANE = 22;
const LEFT = 44;
const PLOT = 190;
const SLOWEST = 70;
const TICKS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 7200];

/**
 * Makes an element. All text goes through here, so that names of objects stay text.
 *
 * @param {string} name
 * @param {Record<string, unknown>} [attributes]
 * @param {unknown[]} children
 */
function node(name, attributes = {}, ...children) {
  const made = name.startsWith('svg:')
    ? document.createElementNS('http://www.w3.org/2000/svg', name.slice(4))
    : document.createElement(name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, String(value)));
  made.append(...children.map((child) => (child instanceof Node ? child : String(child))));
  return made;
}

/** @param {number} value */
const count = (value) => value.toLocaleString('en');
/** @param {number} value */
const ms = (value) => (value >= 100 ? Math.round(value).toLocaleString('en') : value.toFixed(1));
/** @param {number} value */
const span = (value) => (value < 1000 ? ms(value) + ' ms' : (value / 1000).toFixed(1) + ' s');
/** @param {number} value */
function seconds(value) {
  if (value < 120) {
    return value < 10 ? value.toFixed(1) + ' s' : Math.round(value) + ' s';
  }
  return `${Math.floor(value / 60)} min ${Math.round(value % 60)} s`;
}

/** When the report began and how long it is. @param {Report} report */
export function period(report) {
  return `${report.began.slice(0, 19).replace('T', ' ')} UTC, ${seconds(report.seconds)}`;
}

/** Draws a report in place of what the element has. @param {Element} place @param {Report} report */
export function draw(place, report) {
  const width = Math.max(280, place.clientWidth);
  const open = place.querySelector('details')?.open;
  place.replaceChildren(
    tiles(report),
    ...expectations(report.expectations),
    ...(report.replay ? [node('p', {class: 'replay'}, 'To replay: ', node('code', {}, report.replay))] : []),
    ...lostAnswers(report.lostAnswers),
    node('h2', {}, 'Faults and requests'),
    ...chart(report, width),
    node('h2', {}, 'Latency ', node('small', {}, 'in ms, including retries; indented rows show single attempts by zone')),
    latency(report),
    node('h2', {}, failures(report)),
    ways(report.failed),
    ...recovered(report.recovered, open === true),
  );
}

/** @param {Report} report */
function tiles({totals, latency: [all], writePause}) {
  const tile = (/** @type {string} */ value, /** @type {string} */ label, bad = false) =>
    node('div', {class: bad ? 'tile bad' : 'tile'}, node('b', {}, value), node('small', {}, label));
  return node(
    'div',
    {class: 'tiles'},
    tile(count(totals.requests), 'requests'),
    tile(count(totals.failed), 'failed after retries', totals.failed > 0),
    tile(count(totals.recovered), 'succeeded after retries'),
    tile(all ? span(all.p99) : '–', 'p99 latency'),
    tile(seconds(writePause), 'longest write pause'),
  );
}

/** @param {Report['expectations']} list */
function expectations(list) {
  const verdicts = list.map(({expectation, held, found}) =>
    node(
      'li',
      {class: held ? 'verdict' : 'verdict bad'},
      node('b', {}, held ? 'passed' : 'failed'),
      node('span', {}, expectation, ' ', node('small', {}, found)),
    ),
  );
  return verdicts.length > 0 ? [node('h2', {}, 'Expectations'), node('ul', {}, ...verdicts)] : [];
}

/** @param {Report['lostAnswers']} answers */
function lostAnswers(answers) {
  if (!answers?.named.length) {
    return [];
  }
  const rows = answers.named.map(({operation, bucket, key, refusal, next, applied}) =>
    node(
      'li',
      {class: applied === 'ONCE' ? 'verdict' : 'verdict bad'},
      node('b', {}, applied.toLowerCase()),
      node(
        'span',
        {},
        `${operation} ${key ? `${bucket}/${key}` : bucket} `,
        node('small', {}, `${refusal ? `retry refused (${refusal}); ` : ''}the program ${next}`),
      ),
    ),
  );
  const shown = `${rows.length} of ${count(answers.count)}, with how often each was applied`;
  return [node('h2', {}, 'Executed, answer lost ', node('small', {}, shown)), node('ul', {}, ...rows)];
}

/** Places the faults in lanes. A name may be longer than its bar, and moves to the left at the end of the line. */
function bars(/** @type {Report['faults']} */ faults, /** @type {(at: number) => number} */ x, /** @type {number} */ width) {
  /** @type {number[][][]} */
  const lanes = [];
  const placed = faults.map(({text: fault, begin, end, contact}) => {
    const text = contact.unmet ? `${fault} (affected no request)` : fault;
    const from = x(begin);
    const to = Math.max(x(end), from + 3);
    const length = text.length * 7 + 8;
    const name = Math.max(LEFT, Math.min(from + 5, width - length));
    const taken = [Math.min(from, name), Math.max(to, name + length)];
    let row = lanes.findIndex((others) => others.every((other) => other[1] <= taken[0] || taken[1] <= other[0]));
    row = row < 0 ? lanes.push([]) - 1 : row;
    lanes[row].push(taken);
    return {text, from, to, name, row};
  });
  return {placed, lanes: lanes.length};
}

/** @param {Report} report @param {number} width */
function chart({faults, timeline}, width) {
  const total = timeline.succeeded.length;
  const merged = Math.max(1, Math.ceil(total / ((width - LEFT) / 3)));
  const slots = Math.ceil(total / merged);
  const step = timeline.step * merged;
  const end = slots * step;
  const x = (/** @type {number} */ at) => LEFT + ((width - LEFT) * Math.min(at, end)) / end;
  const slot = (/** @type {number[]} */ values, /** @type {number} */ i) => values.slice(i * merged, (i + 1) * merged);
  const each = Array.from({length: slots}, (_, i) => i);
  const rates = (/** @type {number[]} */ values) => each.map((i) => slot(values, i).reduce((sum, one) => sum + one, 0) / step);
  const errors = Object.entries(timeline.errors);
  const series = [
    {name: 'succeeded', color: 'var(--fine)', values: rates(timeline.succeeded)},
    {name: 'succeeded on retry', color: 'var(--again)', values: rates(timeline.retried)},
    ...errors
      .filter(([name]) => timeline.answers.includes(name))
      .map(([name, values], i) => ({
        name: `returned ${name}`,
        color: `color-mix(in oklab, var(--soft) ${Math.max(30, 100 - i * 25)}%, transparent)`,
        values: rates(values),
      })),
    ...errors
      .filter(([name]) => !timeline.answers.includes(name))
      .map(([name, values], i) => ({
        name,
        color: `color-mix(in oklab, var(--bad) ${Math.max(40, 100 - i * 22)}%, ${i % 2 ? '#7a3fb0' : '#a8761a'})`,
        values: rates(values),
      })),
  ];
  const most = Math.max(1, ...each.map((i) => series.reduce((sum, {values}) => sum + values[i], 0)));
  const {placed, lanes} = bars(faults, x, width);
  const top = lanes * LANE + 12;
  const bottom = top + PLOT;
  const height = bottom + 30 + SLOWEST + 22;
  const svg = node('svg:svg', {viewBox: `0 0 ${width} ${height}`, height, role: 'img', 'aria-label': 'Faults and requests over time'});
  const rect = (/** @type {Record<string, unknown>} */ attributes) => svg.append(node('svg:rect', attributes));
  for (const {text, from, to, name, row} of placed) {
    const y = row * LANE;
    rect({x: from, y, width: to - from, height: bottom - y, fill: 'var(--fault)', opacity: 0.28});
    rect({x: from, y, width: to - from, height: LANE - 4, rx: 3, fill: 'var(--fault)'});
    svg.append(node('svg:text', {class: 'on', x: name, y: y + 13}, text));
  }
  for (const share of [0, 0.5, 1]) {
    const [y, value] = [bottom - PLOT * share, most * share];
    svg.append(
      node('svg:line', {class: 'grid', x1: LEFT, x2: width, y1: y, y2: y}),
      node('svg:text', {x: LEFT - 6, y: y + 4, 'text-anchor': 'end'}, value > 0 && value < 10 ? value.toFixed(1) : Math.round(value)),
    );
  }
  const slowest = each.map((i) => Math.max(...slot(timeline.slowest, i)));
  const longest = Math.max(1, ...slowest);
  const floor = height - 22;
  const bar = (width - LEFT) / slots;
  for (const i of each) {
    const place = {x: LEFT + i * bar, width: Math.max(0.8, bar - 0.6)};
    let y = bottom;
    for (const {color, values} of series.filter((one) => one.values[i] > 0)) {
      const high = (values[i] / most) * PLOT;
      rect({...place, y: (y -= high), height: high, fill: color});
    }
    const high = (slowest[i] / longest) * SLOWEST;
    rect({...place, y: floor - high, height: high, fill: 'var(--soft)'});
  }
  svg.append(
    node('svg:text', {x: LEFT, y: floor - SLOWEST - 5}, 'slowest attempt: ' + span(longest)),
    node('svg:line', {class: 'grid', x1: LEFT, x2: width, y1: floor, y2: floor}),
  );
  const tick = TICKS.find((one) => end / one <= width / 90) ?? 14400;
  for (let at = 0; at <= end; at += tick) {
    const anchor = at === 0 ? 'start' : at + tick / 2 > end ? 'end' : 'middle';
    svg.append(node('svg:text', {x: x(at), y: height - 6, 'text-anchor': anchor}, `${+at.toFixed(1)} s`));
  }
  return [svg, node('div', {class: 'keys'}, 'requests per second:', ...series.map(legend))];
}

/** @param {{name: string, color: string}} series */
function legend({name, color}) {
  const sample = node('i');
  // The console's security policy allows no attribute for it.
  /** @type {HTMLElement} */ (sample).style.background = color;
  return node('span', {}, sample, name);
}

/** @param {Report} report */
function latency({latency: requests, attempts}) {
  const cells = (/** @type {Latency} */ {count: all, p50, p90, p99, max}) =>
    [count(all), ms(p50), ms(p90), ms(p99), ms(max)].map((text) => node('td', {}, text));
  const zones = (/** @type {string} */ operation) =>
    attempts
      .filter((one) => one.operation === operation)
      .map((one) => node('tr', {class: 'zone'}, node('td', {}, one.zone || 'no zone'), ...cells(one)));
  const succeeded = new Set(requests.map(({operation}) => operation));
  const others = new Set(attempts.map(({operation}) => operation).filter((operation) => !succeeded.has(operation)));
  const heads = ['', 'requests', 'p50', 'p90', 'p99', 'max'].map((name) => node('th', {}, name));
  const rows = [
    ...requests.flatMap((one) => [node('tr', {}, node('td', {}, one.operation || 'All'), ...cells(one)), ...zones(one.operation)]),
    ...[...others].flatMap((operation) => [
      node('tr', {}, node('td', {}, operation), node('td', {colspan: 5}, 'none succeeded')),
      ...zones(operation),
    ]),
  ];
  return node('div', {class: 'scroll'}, node('table', {}, node('thead', {}, node('tr', {}, ...heads)), node('tbody', {}, ...rows)));
}

/** @param {Report} report */
function failures({totals, failed}) {
  const newest = failed.length < totals.failed ? ` (newest ${failed.length})` : '';
  const requests = totals.failed === 1 ? 'request' : 'requests';
  return totals.failed > 0 ? `${count(totals.failed)} ${requests} failed after retries${newest}` : 'No request failed after retries';
}

/** @param {Way[]} list @param {boolean} open */
function recovered(list, open) {
  const title = `Requests that succeeded despite faults (newest ${list.length})`;
  return list.length > 0 ? [node('details', open ? {open: ''} : {}, node('summary', {}, title), ways(list))] : [];
}

/** @param {Way[]} list */
function ways(list) {
  return node('ul', {}, ...list.toReversed().map(way));
}

/** @param {Way} way */
function way({operation, bucket, key, client, attempts}) {
  const steps = attempts.map(({at, latency: waited, zone, outcome, failed, faults}) =>
    node(
      'li',
      failed ? {class: 'bad'} : {},
      node('span', {}, at.toFixed(2) + ' s'),
      node('span', {}, zone),
      node('span', {}, node('b', {}, outcome), ' after ' + span(waited), faults.length > 0 ? ', affected by ' + faults.join(' and ') : ''),
    ),
  );
  const name = key ? `${bucket}/${key}` : bucket;
  return node('li', {class: 'way'}, node('div', {}, node('b', {}, operation), ` ${name} `, node('small', {}, client.split(' ')[0])), node('ol', {}, ...steps));
}
