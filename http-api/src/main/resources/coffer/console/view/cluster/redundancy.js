/** How objects are stored, what can fail right now beside the target, and the space that is left for objects. */

import {html, nothing} from 'lit';
import {factList} from '../../ui/fields.js';
import {bytes, counted, dateTime} from '../../ui/format.js';
import {groupTitle} from './health.js';

/** @typedef {import('../../api/status.js').Status} Status */

/** @param {import('../../api/status.js').Tolerance} tolerance */
function losses({zones, nodes, drives}) {
  const named = Object.entries({zone: zones, node: nodes, drive: drives})
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => counted(count, noun));
  return named.join(', or ') || 'None';
}

/** @param {unknown} value @param {string | null} [remark] */
function remarked(value, remark) {
  return html`${value} ${remark ? html`<span class="faint">${remark}</span>` : nothing}`;
}

/** The numbers of data and parity shards of a code such as `4+2`. @param {string} code */
export function shardsOf(code) {
  const [data, parity] = code.split('+').map(Number);
  return {data, width: data + parity};
}

/** @param {import('../../api/status.js').Placed | undefined} placed */
function coding(placed) {
  if (!placed) {
    return remarked('None', 'objects are stored whole');
  }
  const copies = placed.copies === 1 ? '1 copy' : `${placed.copies} copies`;
  if (!placed.code) {
    return remarked('None', `${copies} of each object`);
  }
  const {data, width} = shardsOf(placed.code);
  return remarked(placed.code, `any ${data} of ${width} shards restore a large object; small ones have ${copies}`);
}

/** @param {number | null | undefined} free */
function space(free) {
  return typeof free === 'number' ? remarked(`${bytes(free)} free`, 'for large objects, after redundancy') : 'Unknown';
}

/** @param {Status} status */
export function redundancyPanel({canFail, layout, nodes, lastBackup}) {
  const {now, target, limit} = canFail;
  const [region, ...zones] = canFail.scopes;
  const placed = (/** @type {string} */ name) => layout?.scopes.find(({scope}) => scope === name);
  const severalZones = new Set(nodes.map(({zone}) => zone)).size > 1;
  /** @type {[string, unknown][]} */
  const ofZones = zones
    .filter(({inUse}) => inUse && severalZones)
    .map(({scope, freeBytes}) => [
      `Directory buckets in ${groupTitle(scope)}`,
      html`Erasure code: ${coding(placed(scope))}<br />Usable space: ${space(freeBytes)}`,
    ]);
  return html`<section class="panel" aria-label="Redundancy">
    <header><h2>Redundancy</h2></header>
    <div>
      ${factList([
        ['Fault tolerance', remarked(html`<strong>${now ? losses(now) : 'Unknown'}</strong>`, limit && `because ${limit}`)],
        ['Target', losses(target)],
        ['Erasure code', coding(placed(region.scope))],
        ['Usable space', space(region.freeBytes)],
        ...ofZones,
        ['Last complete backup', dateTime(lastBackup?.millis) || 'None recorded'],
      ])}
    </div>
  </section>`;
}
