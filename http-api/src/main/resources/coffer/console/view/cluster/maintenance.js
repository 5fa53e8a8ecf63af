/** Maintenance, during which the data of a node that is away is not rebuilt on the others. */

import {html, nothing} from 'lit';
import {until} from 'lit/directives/until.js';
import {endMaintenance, objectionsToStopping, startMaintenance} from '../../api/admin.js';
import {openDialog} from '../../ui/dialog.js';
import {messageOf} from '../../ui/error.js';
import {fieldsOf, warningBox} from '../../ui/fields.js';
import {dateTime} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {nameOf} from './health.js';

/** @typedef {import('../../api/status.js').Status} Status */
/** @typedef {import('../../api/status.js').Node} Node */

/** @type {import('../../ui/fields.js').Choice[]} */
const HOURS = [
  ['1', '1 hour'],
  ['4', '4 hours'],
  ['12', '12 hours'],
  ['24', '1 day'],
  ['168', '7 days'],
];

/** The maintenance that covers a node: that of all nodes, or else its own. @param {Status} status @param {Node} node */
export function maintenanceOf({layout}, {id}) {
  const all = layout?.maintenance ?? [];
  return all.find(({node}) => node === null) ?? all.find(({node}) => node === id);
}

/** @param {Status} status @param {Node} node @param {Set<string>} allowed @param {() => void} changed */
export function maintenanceButton(status, node, allowed, changed) {
  const on = maintenanceOf(status, node);
  const [action, title] = on ? ['EndMaintenance', 'End maintenance'] : ['StartMaintenance', 'Start maintenance'];
  const open = () => (on ? end(node, on.node === null) : start(status, node)).then(changed);
  return status.nodes.length > 1 && allowed.has(action)
    ? html`<button aria-label="${title} of ${nameOf(node)}" @click=${open}>${title}</button>`
    : nothing;
}

/** @param {Status} status @param {Node} node */
async function start(status, node) {
  const name = nameOf(node);
  const model = {hours: '4'};
  const seconds = () => Number(model.hours) * 3600;
  const out = status.layout?.absent.some((one) => one.node === node.id && one.out);
  const advice = node.alive ? whetherToStop(node) : nothing;
  const started = await openDialog({
    title: 'Start maintenance',
    action: 'Start maintenance',
    content: (refresh) =>
      html`<p>
          While <strong>${name}</strong> is away, its data is not rebuilt on the other nodes, and so has less
          redundancy. The node keeps running until you stop it.
        </p>
        ${fieldsOf(model, refresh).select('hours', 'Duration', HOURS)}
        <p>Maintenance ends by itself on ${dateTime(Date.now() + seconds() * 1000)}.</p>
        ${until(advice, html`<p class="faint">Checking whether the node can be stopped…</p>`)}
        ${out ? warningBox('The node is out already: its data is being rebuilt, and maintenance does not stop that.') : nothing}`,
    submit: () => startMaintenance(node.id, seconds()),
  });
  if (started) {
    notify(`${name} is in maintenance.`);
  }
}

/** @param {Node} node */
function whetherToStop(node) {
  return objectionsToStopping(node.id).then(
    (objections) =>
      objections.length === 0
        ? html`<p>It can be stopped now: objects stay readable, and writes go on.</p>`
        : warningBox(html`<strong>Do not stop it now:</strong> ${objections.join('; ')}.`),
    (error) => warningBox(html`<strong>Whether it can be stopped is unknown.</strong> ${messageOf(error)}`),
  );
}

/** @param {Node} node @param {boolean} ofAll */
async function end(node, ofAll) {
  const ended = await openDialog({
    title: 'End maintenance',
    action: 'End maintenance',
    content: () =>
      html`<p>
          Maintenance ends for <strong>${ofAll ? 'all nodes' : nameOf(node)}</strong>. If a node then stays away, by
          default for 30 minutes, its data is rebuilt on the others.
        </p>
        ${node.alive ? nothing : warningBox(`${nameOf(node)} is not back yet.`)}`,
    submit: () => endMaintenance(ofAll ? undefined : node.id),
  });
  if (ended) {
    notify('Maintenance has ended.');
  }
}
