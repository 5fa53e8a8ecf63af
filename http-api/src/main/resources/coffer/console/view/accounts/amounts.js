/** Quotas and limits as text, and the fields that set them. */

import {html, nothing} from 'lit';
import {bytes, number} from '../../ui/format.js';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** @param {import('../../api/accounts.js').Account} account */
export function accountName({name, id}) {
  return name || id;
}

/** @param {import('../../api/accounts.js').Account} account */
export function statusBadge({active}) {
  return html`<span class="badge ${active ? 'good' : 'danger'}">${active ? 'Active' : 'Suspended'}</span>`;
}

/**
 * Such as `1.5 GiB of 10 GiB`.
 *
 * @param {number | undefined} use
 * @param {number | undefined} quota
 * @param {(value: number) => string} show
 */
export function share(use, quota, show) {
  return (use === undefined ? '–' : show(use)) + (quota === undefined ? '' : ` of ${show(quota)}`);
}

/** @param {string} label @param {number | undefined} use @param {number | undefined} quota */
export function gauge(label, use, quota) {
  return use === undefined || !quota
    ? nothing
    : html`<meter aria-label=${label} max=${quota} high=${quota * 0.9} optimum="0" value=${use}></meter>`;
}

/** @param {import('../../api/accounts.js').Limit} limit */
export function limitText(limit) {
  const parts = [
    limit.requests === undefined ? '' : `${number(limit.requests)} requests/s`,
    limit.bytes === undefined ? '' : `${bytes(limit.bytes)}/s`,
  ];
  return parts.filter(Boolean).join(', ') || 'None';
}

/** @param {string} label @param {string} name @param {number | undefined} value @param {number} min */
export function countField(label, name, value, min) {
  return html`<label class="field">
    <span>${label}</span>
    <input name=${name} type="number" min=${min} placeholder="No limit" value=${value ?? ''} />
  </label>`;
}

/**
 * A number and its unit, which is the largest that shows the value exactly.
 *
 * @param {string} label
 * @param {string} name
 * @param {number | undefined} value
 * @param {string} usual the unit while there is no value
 */
export function sizeField(label, name, value, usual) {
  const unit = value ? UNITS.findLastIndex((_, power) => value % 1024 ** power === 0) : UNITS.indexOf(usual);
  return html`<div class="amount">
    <label class="field">
      <span>${label}</span>
      <input
        name=${name}
        type="number"
        min="0"
        step="any"
        placeholder="No limit"
        value=${value === undefined ? '' : value / 1024 ** unit}
      />
    </label>
    <select name="${name}-unit" aria-label="Unit">
      ${UNITS.map((one, power) => html`<option value=${power} ?selected=${power === unit}>${one}</option>`)}
    </select>
  </div>`;
}

/** What was typed into either kind of field, as the API takes it. @param {FormData} data @param {string} name */
export function typed(data, name) {
  const value = data.get(name);
  return value ? Math.round(Number(value) * 1024 ** Number(data.get(`${name}-unit`) ?? 0)) : 'none';
}
