/** What can fail right now beside the target, and the room that is left for objects. */

import {html, nothing} from 'lit';
import {bytes} from '../../ui/format.js';

/** @param {import('../../api/status.js').Tolerance} tolerance */
function losses({zones, nodes, drives}) {
  const named = Object.entries({zone: zones, node: nodes, drive: drives})
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => `${count} ${noun}${count === 1 ? '' : 's'}`);
  return named.join(', or ') || 'Nothing';
}

/** @param {import('../../api/status.js').Status} status */
export function redundancyPanel({canFail}) {
  if (!canFail) {
    return nothing;
  }
  const {now, target, limit, scopes} = canFail;
  const free = scopes[0]?.freeBytes ?? null;
  return html`<section class="panel" aria-label="Redundancy">
    <header><h2>Redundancy</h2></header>
    <div>
      <dl class="facts">
        <dt>Can fail now</dt>
        <dd>${now ? losses(now) : 'Unknown'} ${limit ? html`<span class="faint">because ${limit}</span>` : nothing}</dd>
        <dt>Target</dt>
        <dd>${losses(target)}</dd>
        <dt>Room for objects</dt>
        <dd>${free === null ? 'Unknown' : bytes(free)}</dd>
      </dl>
    </div>
  </section>`;
}
