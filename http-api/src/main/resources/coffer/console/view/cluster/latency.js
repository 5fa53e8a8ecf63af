/** How long the drives and the peers of each node take to answer. */

import {html, nothing} from 'lit';
import {messageOf} from '../../ui/error.js';
import {warningBox} from '../../ui/fields.js';
import {milliseconds} from '../../ui/format.js';
import {driveName, nodeName} from './health.js';

/** @typedef {import('../../api/admin.js').Latency} Latency */
/** @typedef {import('../../api/admin.js').CallTimes} CallTimes */
/** @typedef {import('../../api/status.js').Status} Status */
/** @typedef {{node: string, name: string, times: CallTimes[]}} Row */

/** A cluster has a row for each pair of nodes. */
const ROWS_MAX = 24;
const DRIVE_WORK = {read: 'Read', write: 'Write'};
const PEER_WORK = {index: 'Index', chunks: 'Data', status: 'Status'};

/** @param {Latency | Error | undefined} latency undefined if the user may not read it @param {Status} status */
export function latencyPanel(latency, status) {
  return latency
    ? html`<section class="panel" aria-label="Latency of drives and peers">
        <header><h2>Latency of drives${status.nodes.length > 1 ? ' and peers' : ''}</h2></header>
        <div>${latency instanceof Error ? html`<p>Unknown. ${messageOf(latency)}</p>` : tables(latency, status)}</div>
      </section>`
    : nothing;
}

/** Names what is slow, for the top of the page. @param {Latency | Error | undefined} latency @param {Status} status */
export function slowWarning(latency, status) {
  if (!latency || latency instanceof Error) {
    return nothing;
  }
  const {drives, peers} = rowsOf(latency, status);
  const names = new Set([
    ...drives.filter(isSlow).map(({name, node}) => (status.nodes.length > 1 ? `${name} on ${node}` : name)),
    ...peers.filter(isSlow).map(({name}) => name),
  ]);
  return names.size === 0
    ? nothing
    : warningBox(html`<strong>Far slower than the others: ${[...names].join(', ')}.</strong> The latencies are below.`);
}

/** @param {Latency} latency @param {Status} status */
function rowsOf({nodes}, status) {
  /** @param {'drives' | 'peers'} kind @param {(name: string) => string} named @returns {Row[]} */
  const rows = (kind, named) =>
    nodes.flatMap((one) =>
      [...Map.groupBy(one[kind], ({name}) => name)].map(([name, times]) => ({
        node: nodeName(status, one.node),
        name: named(name),
        times,
      })),
    );
  return {drives: rows('drives', driveName), peers: rows('peers', (id) => nodeName(status, id))};
}

/** @param {Latency} latency @param {Status} status */
function tables(latency, status) {
  const {nodes, seconds} = latency;
  const {drives, peers} = rowsOf(latency, status);
  const several = status.nodes.length > 1;
  return html`${table('Drive', drives, DRIVE_WORK, several ? 'on' : '')} ${table('Peer', peers, PEER_WORK, 'from')}
    ${nodes.map(({node, error}) => (error ? html`<p>Unknown for ${nodeName(status, node)}: ${error}.</p>` : nothing))}
    <p class="faint">
      ${drives.length + peers.length > 0
        ? `Means of the last ${seconds} seconds. “coffer trace” shows single requests.`
        : `Nothing was read or written in the last ${seconds} seconds.`}
    </p>`;
}

/** @param {Row} row */
function isSlow({times}) {
  return times.some(({slow}) => slow);
}

/** @param {Row} row */
function worstMean({times}) {
  return Math.max(...times.map(({meanMs}) => meanMs));
}

/**
 * Rows keep their order, so that they can be watched; only slow ones move to the top.
 *
 * @param {string} title
 * @param {Row[]} rows
 * @param {Record<string, string>} columns by kind of work
 * @param {string} preposition before the node that measured; empty to leave that out
 */
function table(title, rows, columns, preposition) {
  const slowFirst = (/** @type {Row} */ one, /** @type {Row} */ other) => Number(isSlow(other)) - Number(isSlow(one));
  const slowest = rows.toSorted((one, other) => slowFirst(one, other) || worstMean(other) - worstMean(one)).slice(0, ROWS_MAX);
  const shown = rows.filter((row) => slowest.includes(row)).sort(slowFirst);
  return rows.length === 0
    ? nothing
    : html`<table class="latency" aria-label="Latency by ${title.toLowerCase()}">
          <thead>
            <tr>
              <th class="main">${title}</th>
              ${Object.values(columns).map((column) => html`<th class="number">${column}</th>`)}
            </tr>
          </thead>
          <tbody>
            ${shown.map(
              (row) =>
                html`<tr>
                  <td>
                    ${row.name} ${preposition ? html`<span class="faint">${preposition} ${row.node}</span>` : nothing}
                    ${isSlow(row) ? html`<span class="badge danger">Slow</span>` : nothing}
                  </td>
                  ${Object.keys(columns).map((work) => cell(row.times.find((one) => one.work === work)))}
                </tr>`,
            )}
          </tbody>
        </table>
        ${rows.length > ROWS_MAX ? html`<p class="faint">The slowest ${ROWS_MAX} of ${rows.length}.</p>` : nothing}`;
}

/** @param {CallTimes | undefined} times */
function cell(times) {
  return html`<td class="number">
    ${times
      ? html`<span class=${times.slow ? 'slow' : nothing}>${milliseconds(times.meanMs)}</span>
          <span class="faint wide">max ${milliseconds(times.longestMs)}</span>`
      : '–'}
  </td>`;
}
