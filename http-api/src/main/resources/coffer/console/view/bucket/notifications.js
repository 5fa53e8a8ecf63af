/** The rules by which a bucket sends events to queues and webhooks. */

import {html} from 'lit';
import {NAMESPACE} from '../../api/s3.js';
import {all, first, text, xml} from '../../api/xml.js';
import {fieldsOf, verbatim} from '../../ui/fields.js';
import {rulesOf} from './rules.js';

const FAMILIES = new Map([
  ['s3:ObjectCreated:*', 'Created'],
  ['s3:ObjectRemoved:*', 'Deleted'],
  ['s3:LifecycleExpiration:*', 'Expired'],
  ['s3:ObjectTagging:*', 'Tags changed'],
  ['s3:ObjectAcl:Put', 'ACL changed'],
  ['s3:ObjectRetention:Put', 'Retention set'],
  ['s3:Replication:*', 'Replication failed'],
]);

/**
 * @typedef {object} Rule
 * @property {string} id
 * @property {string} target an ARN
 * @property {string[]} events
 * @property {string[]} offered the events that have a check box
 * @property {string} prefix
 * @property {string} suffix
 * @property {string[]} spellings the names of the filters as they were put, in any case
 */

/** @returns {import('./config.js').Kind} */
export function notificationsKind() {
  return {
    title: 'Event notifications',
    query: 'notification',
    about: 'Sends a message to a queue or a webhook for each change of an object. Saving may send each target a test message.',
    none: xml(`NotificationConfiguration ${NAMESPACE}`, {}),
    ...rulesOf({
      root: 'NotificationConfiguration',
      element: 'QueueConfiguration',
      read: readRule,
      write: writeRule,
      sentence,
      fields,
      create: () => ({...readRule(undefined), events: ['s3:ObjectCreated:*']}),
    }),
  };
}

/** @param {Element | undefined} rule @returns {Rule} */
function readRule(rule) {
  const filters = all(first(rule, 'Filter/S3Key'), 'FilterRule');
  const affix = (/** @type {string} */ name) =>
    text(
      filters.find((filter) => text(filter, 'Name').toLowerCase() === name),
      'Value',
    );
  const events = all(rule, 'Event').map((event) => event.textContent ?? '');
  return {
    id: text(rule, 'Id'),
    target: text(rule, 'Queue'),
    events,
    offered: [...new Set([...FAMILIES.keys(), ...events])],
    prefix: affix('prefix'),
    suffix: affix('suffix'),
    spellings: filters.map((filter) => text(filter, 'Name')),
  };
}

/** @param {Rule} rule */
function writeRule({id, target, events, prefix, suffix, spellings}) {
  const filters = Object.entries({prefix, suffix})
    .filter(([, value]) => value)
    .map(([name, value]) => ({Name: spellings.find((one) => one.toLowerCase() === name) ?? name, Value: value}));
  return {
    Id: id || undefined,
    Queue: target.trim(),
    Event: events,
    Filter: filters.length > 0 ? {S3Key: {FilterRule: filters}} : undefined,
  };
}

/** @param {Rule} rule */
function sentence({target, events, prefix, suffix}) {
  return html`${events.map((event) => FAMILIES.get(event) ?? event).join(', ')}:
  ${prefix ? html`keys below ${verbatim(prefix)}` : 'all keys'}${suffix ? html` that end in ${verbatim(suffix)}` : ''}, to
  ${verbatim(target)}`;
}

/** @param {Rule} rule @param {() => void} remove */
function fields(rule, remove) {
  const {input} = fieldsOf(rule, () => {});
  return html`<fieldset class="group">
    <legend>Rule</legend>
    ${input('target', 'ARN of a queue or webhook', {required: true, placeholder: 'arn:coffer:webhook:::NAME'})}
    <div class="columns">
      ${input('id', 'Name, optional')} ${input('prefix', 'Prefix, URL-encoded', {placeholder: 'images/'})}
      ${input('suffix', 'Suffix, URL-encoded', {placeholder: '.jpg'})}
    </div>
    <div class="actions" role="group" aria-label="Events">
      ${rule.offered.map(
        (name) =>
          html`<label class="check">
            <input
              type="checkbox"
              .checked=${rule.events.includes(name)}
              @change=${() => (rule.events = rule.offered.filter((one) => rule.events.includes(one) !== (one === name)))}
            />
            ${FAMILIES.get(name) ?? name}
          </label>`,
      )}
    </div>
    <div class="actions"><button type="button" class="quiet" @click=${remove}>Remove rule</button></div>
  </fieldset>`;
}
