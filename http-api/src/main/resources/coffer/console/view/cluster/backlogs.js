/** The events that wait for each target. */

import {html, nothing} from 'lit';
import {bytes, counted, duration, number} from '../../ui/format.js';

/** @param {import('../../api/status.js').Backlog} backlog */
function waiting({events, bytes: size, oldestSeconds}) {
  return events === 0
    ? 'Nothing waits.'
    : `${counted(events, 'event')} waiting (${bytes(size)}), the oldest for ${duration(oldestSeconds)}.`;
}

/** @param {import('../../api/status.js').Status} status */
export function backlogPanel({backlogs}) {
  return backlogs.length === 0
    ? nothing
    : html`<section class="panel" aria-label="Events">
        <header><h2>Events</h2></header>
        <div>
          <dl class="facts">
            ${backlogs.map(
              (backlog) =>
                html`<dt>${backlog.target === 'queues' ? 'All queues' : backlog.target}</dt>
                  <dd>
                    ${waiting(backlog)}
                    ${backlog.dropped > 0 ? html`<span class="badge danger">${number(backlog.dropped)} dropped</span>` : nothing}
                    ${backlog.refusesWrites ? html`<span class="badge danger">Refuses writes</span>` : nothing}
                  </dd>`,
            )}
          </dl>
        </div>
      </section>`;
}
