/** The dialog that creates a bucket. */

import {html} from 'lit';
import {createBucket, listZones} from '../api/buckets.js';
import {bucketLockOf, bucketLockXml} from '../api/lock.js';
import {putDocument} from '../api/s3.js';
import {confirmationField, openDialog, requireTyped} from '../ui/dialog.js';
import {fieldsOf, warningBox} from '../ui/fields.js';
import {notify} from '../ui/notify.js';
import {complianceWarning, defaultRetentionFields, PERMANENT} from './bucket/lock.js';

/** Returns the name of the new bucket, or undefined. @returns {Promise<string | undefined>} */
export async function openCreateBucket() {
  const zones = await listZones();
  let directory = false;
  let base = '';
  const place = {zone: zones[0] ?? ''};
  const name = () => (directory ? `${base}--${place.zone}--x-s3` : base);
  const lock = bucketLockOf('');
  let created = false;
  await openDialog({
    title: 'Create bucket',
    action: 'Create bucket',
    content: (refresh) => {
      if (created) {
        return html`<p>The bucket exists, but its default retention is not saved yet.</p>
          ${retentionFields(lock, refresh)}`;
      }
      const choose = (/** @type {boolean} */ value) => () => {
        directory = value;
        refresh();
      };
      return html`<fieldset>
          <legend>Type</legend>
          ${choice('General purpose', !directory, choose(false),
            'For most data. Stored in all zones; has versions, tags, lifecycle rules and Object Lock.')}
          ${choice('Directory', directory, choose(true),
            `For data that is read and written often by machines nearby. Stored in one zone, so it is
             fast and goes on when other zones are down. Keys form real folders; objects can be renamed
             and appended to. No versions or tags.`)}
        </fieldset>
        <label class="field">
          <span>Name</span>
          <input
            name="name"
            autocomplete="off"
            spellcheck="false"
            required
            autofocus
            .value=${base}
            @input=${(/** @type {InputEvent} */ event) => {
              base = /** @type {HTMLInputElement} */ (event.target).value.trim();
              refresh();
            }}
          />
          <span class="faint">
            ${directory && base
              ? html`The full name will be <span class="verbatim">${name()}</span>`
              : 'Lower-case letters, digits and hyphens. It cannot be changed later.'}
          </span>
        </label>
        ${directory
          ? zoneField(zones, place, refresh)
          : html`${fieldsOf(lock, refresh).check(
              'enabled',
              'Object Lock',
              `Protects versions from deletion for a retention period. Many backup tools use it. ${PERMANENT}`,
            )}
            ${lock.enabled ? retentionFields(lock, refresh) : ''}`}`;
    },
    submit: async (data) => {
      const retains = !directory && lock.enabled && lock.mode !== '';
      if (retains && lock.mode === 'COMPLIANCE') {
        requireTyped(data, 'lock');
      }
      if (!created) {
        await createBucket(name(), {zone: directory ? place.zone : undefined, lock: !directory && lock.enabled});
        created = true;
      }
      if (retains) {
        await putDocument({bucket: name(), query: {'object-lock': ''}}, bucketLockXml(lock));
      }
    },
  });
  if (!created) {
    return undefined;
  }
  notify(`Bucket ${name()} created.`);
  return name();
}

/** @param {string[]} zones @param {{zone: string}} place @param {() => void} refresh */
function zoneField(zones, place, refresh) {
  const {input, select} = fieldsOf(place, refresh);
  return zones.length > 0
    ? select('zone', 'Zone', zones.map((zone) => [zone, zone]))
    : input('zone', 'Zone', {
        required: true,
        placeholder: 'zone1-az1',
        hint: 'The zones cannot be listed for you. If you enter one that does not exist, the error names them.',
      });
}

/** @param {import('../api/lock.js').BucketLock} lock @param {() => void} refresh */
function retentionFields(lock, refresh) {
  return html`${defaultRetentionFields(lock, refresh)}
  ${lock.mode === 'COMPLIANCE' ? html`${warningBox(complianceWarning(lock))} ${confirmationField('lock')}` : ''}`;
}

/**
 * @param {string} title
 * @param {boolean} checked
 * @param {() => void} choose
 * @param {string} text
 */
function choice(title, checked, choose, text) {
  return html`<label class="check">
    <input type="radio" name="kind" .checked=${checked} @change=${choose} />
    <span>${title}<br /><span class="faint">${text}</span></span>
  </label>`;
}
