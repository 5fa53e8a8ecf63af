/** The lifecycle rules of a bucket: what is deleted by itself. */

import {html, nothing} from 'lit';
import {isDirectory} from '../../api/s3.js';
import {text} from '../../api/xml.js';
import {counted} from '../../ui/format.js';
import {View} from '../../ui/view.js';
import './config.js';
import {rulesOf} from './rules.js';

/**
 * Days and numbers are texts, empty if the rule does not have them.
 *
 * @typedef {object} Rule
 * @property {string} id
 * @property {boolean} enabled
 * @property {string} prefix
 * @property {string} days
 * @property {string} noncurrentDays
 * @property {string} newer
 * @property {boolean} markers
 * @property {string} abortDays
 */

const EXAMPLE = `<LifecycleConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/">
  <Rule>
    <ID>old logs</ID>
    <Filter><Prefix>logs/</Prefix></Filter>
    <Status>Enabled</Status>
    <Expiration><Days>30</Days></Expiration>
  </Rule>
</LifecycleConfiguration>`;

/** @param {boolean} directory @returns {import('./config.js').Kind} */
function lifecycleKind(directory) {
  return {
    title: 'Lifecycle rules',
    query: 'lifecycle',
    about: 'Deletes objects, older versions and incomplete uploads automatically after a number of days.',
    example: EXAMPLE,
    ...rulesOf({
      root: 'LifecycleConfiguration',
      element: 'Rule',
      read: readRule,
      write: writeRule,
      sentence,
      fields: (rule, remove) => fields(rule, directory, remove),
      create: (number) => ({...readRule(undefined), id: `rule ${number}`, enabled: true}),
    }),
  };
}

/** @param {Element | undefined} rule @returns {Rule} */
function readRule(rule) {
  return {
    id: text(rule, 'ID'),
    enabled: text(rule, 'Status') === 'Enabled',
    prefix: text(rule, 'Filter/Prefix') || text(rule, 'Prefix'),
    days: text(rule, 'Expiration/Days'),
    noncurrentDays: text(rule, 'NoncurrentVersionExpiration/NoncurrentDays'),
    newer: text(rule, 'NoncurrentVersionExpiration/NewerNoncurrentVersions'),
    markers: text(rule, 'Expiration/ExpiredObjectDeleteMarker') === 'true',
    abortDays: text(rule, 'AbortIncompleteMultipartUpload/DaysAfterInitiation'),
  };
}

/** @param {Rule} rule */
function writeRule(rule) {
  return {
    ID: rule.id || undefined,
    Filter: {Prefix: rule.prefix},
    Status: rule.enabled ? 'Enabled' : 'Disabled',
    Expiration: rule.days
      ? {Days: rule.days}
      : rule.markers
        ? {ExpiredObjectDeleteMarker: true}
        : undefined,
    NoncurrentVersionExpiration: rule.noncurrentDays
      ? {NoncurrentDays: rule.noncurrentDays, NewerNoncurrentVersions: rule.newer || undefined}
      : undefined,
    AbortIncompleteMultipartUpload: rule.abortDays
      ? {DaysAfterInitiation: rule.abortDays}
      : undefined,
  };
}

/** @param {Rule} rule */
function sentence(rule) {
  const effects = [
    rule.days && `deletes objects after ${counted(Number(rule.days), 'day')}`,
    rule.markers && 'removes expired delete markers',
    rule.noncurrentDays &&
      `deletes older versions after ${counted(Number(rule.noncurrentDays), 'day')}` +
        (rule.newer ? `, except the ${rule.newer} newest` : ''),
    rule.abortDays && `aborts incomplete uploads after ${counted(Number(rule.abortDays), 'day')}`,
  ].filter(Boolean);
  return html`<strong class="value">${rule.id || 'Rule'}</strong>
    ${rule.enabled ? nothing : html`<span class="badge">disabled</span>`}
    ${effects.join(', ') || 'has settings that only the XML view shows'}${rule.prefix
      ? html`, with prefix <span class="verbatim">${rule.prefix}</span>`
      : nothing}.`;
}

/** @param {Rule} rule @param {boolean} directory @param {() => void} remove */
function fields(rule, directory, remove) {
  /** @param {'id' | 'prefix' | 'days' | 'noncurrentDays' | 'newer' | 'abortDays'} name @param {string} label */
  const field = (name, label) => {
    const isText = name === 'id' || name === 'prefix';
    return html`<label class="field">
      <span>${label}</span>
      <input
        type=${isText ? 'text' : 'number'}
        min=${isText ? nothing : 1}
        .value=${rule[name]}
        @input=${(/** @type {InputEvent} */ event) =>
          (rule[name] = /** @type {HTMLInputElement} */ (event.target).value)}
      />
    </label>`;
  };
  return html`<fieldset class="group">
    <legend>Rule</legend>
    <div class="columns">
      ${field('id', 'Name')} ${field('prefix', 'Prefix')}
      ${field('days', 'Days until objects expire')}
      ${field('abortDays', 'Days until incomplete uploads are aborted')}
      ${directory
        ? nothing
        : html`${field('noncurrentDays', 'Days until older versions expire')}
          ${field('newer', 'Older versions to retain')}`}
    </div>
    <div class="actions">
      <label class="check">
        <input
          type="checkbox"
          .checked=${rule.enabled}
          @change=${() => (rule.enabled = !rule.enabled)}
        />
        Enabled
      </label>
      <button type="button" class="quiet" @click=${remove}>Remove rule</button>
    </div>
  </fieldset>`;
}

class BucketLifecycle extends View {
  render() {
    const bucket = this.route.parts[1];
    return html`<bucket-config
      .bucket=${bucket}
      .kind=${lifecycleKind(isDirectory(bucket))}
    ></bucket-config>`;
  }
}
customElements.define('bucket-lifecycle', BucketLifecycle);
