/** The rules by which a bucket sends events to queues and webhooks. */

import {html} from 'lit';
import {decodeKey} from '../../api/buckets.js';
import {NAMESPACE} from '../../api/s3.js';
import {encode} from '../../api/sigv4.js';
import {all, first, text, xml} from '../../api/xml.js';
import {fieldsOf, verbatim} from '../../ui/fields.js';
import '../../ui/list-field.js';
import {rulesOf} from './rules.js';
import {queuesAndWebhooks} from './targets.js';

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
 * @property {string} prefix as keys have it, not encoded
 * @property {string} suffix the same
 * @property {{Name: string, Value: string}[]} filters as they were put: names in any case, values in any encoding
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
  const target = text(rule, 'Queue');
  const filters = all(first(rule, 'Filter/S3Key'), 'FilterRule').map((filter) => ({
    Name: text(filter, 'Name'),
    Value: text(filter, 'Value'),
  }));
  const affix = (/** @type {string} */ name) =>
    decoded(filters.find(({Name}) => Name.toLowerCase() === name)?.Value ?? '', target);
  const events = all(rule, 'Event').map((event) => event.textContent ?? '');
  return {
    id: text(rule, 'Id'),
    target,
    events,
    offered: [...new Set([...FAMILIES.keys(), ...events])],
    prefix: affix('prefix'),
    suffix: affix('suffix'),
    filters,
  };
}

/** The filters of a rule are URL-encoded, unless it has an ARN of MinIO. @param {string} target */
function encodes(target) {
  return !target.trim().startsWith('arn:minio:');
}

/** A malformed value, which only the text can have, stands for itself. @param {string} value @param {string} target */
function decoded(value, target) {
  try {
    return encodes(target) ? decodeKey(value) : value;
  } catch {
    return value;
  }
}

/** @param {string} affix @param {string} target */
function encoded(affix, target) {
  return encodes(target) ? encode(affix).replaceAll('%2F', '/').replaceAll('%20', '+') : affix;
}

/** @param {Rule} rule */
function writeRule({id, target, events, prefix, suffix, filters: before}) {
  const filters = Object.entries({prefix, suffix})
    .filter(([, value]) => value)
    .map(([name, value]) => {
      const put = before.find(({Name}) => Name.toLowerCase() === name);
      const unchanged = put && decoded(put.Value, target) === value;
      return unchanged ? put : {Name: put?.Name ?? name, Value: encoded(value, target)};
    });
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
    <list-field
      label="Target"
      typedLabel="ARN of a queue or webhook"
      placeholder="arn:coffer:webhook:::NAME"
      .source=${queuesAndWebhooks}
      .value=${rule.target}
      @chosen=${(/** @type {CustomEvent<string>} */ event) => (rule.target = event.detail)}
    ></list-field>
    <div class="columns">
      ${input('id', 'Name, optional')} ${input('prefix', 'Prefix', {placeholder: 'images/'})}
      ${input('suffix', 'Suffix', {placeholder: '.jpg'})}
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
