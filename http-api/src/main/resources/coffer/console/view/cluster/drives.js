/** The drives of a node that has several. */

import {html, nothing} from 'lit';
import {bytes, counted} from '../../ui/format.js';
import {driveName, nameOf} from './health.js';

/** @typedef {import('../../api/status.js').Drive} Drive */

/** @type {Record<string, string>} */
const STYLES = {serving: 'good', full: 'warning', draining: 'warning'};

/** @param {import('../../api/status.js').Node} node @param {(drive: Drive) => unknown} buttons */
export function driveList(node, buttons) {
  const {drives} = node;
  return drives.length < 2
    ? nothing
    : html`<ul class="plain drives" aria-label="Drives of ${nameOf(node)}">
        ${drives.map((one) => drive(one, buttons(one)))}
      </ul>`;
}

/** @param {Drive} one @param {unknown} buttons */
function drive(one, buttons) {
  const name = driveName(one.name);
  const style = one.outOfService ? 'danger' : (STYLES[one.state] ?? '');
  return html`<li>
    <div class="actions">
      <span class="verbatim plain-text" title="Drive ${one.id}">${name}</span>
      <span class="badge ${style}">${one.state.charAt(0).toUpperCase() + one.state.slice(1)}</span>
    </div>
    ${one.outOfService || one.leaving
      ? nothing
      : html`<meter
          min="0"
          max=${one.bytes}
          high=${one.bytes * 0.9}
          value=${one.bytes - one.freeBytes}
          aria-label="Space used on ${name}"
        ></meter>`}
    <span class="faint">${facts(one)}${one.errors > 0 ? `, ${counted(one.errors, 'I/O error')}` : ''}</span>
    ${buttons}
  </li>`;
}

/** @param {Drive} one */
function facts({state, outOfService, leaving, storedBytes, freeBytes}) {
  if (outOfService) {
    return 'Out of service';
  }
  if (leaving) {
    return state === 'drained' ? 'Holds no objects' : `${bytes(storedBytes)} left to move`;
  }
  return `${bytes(storedBytes)} stored, ${bytes(freeBytes)} free`;
}
