/** Object Lock of a bucket, and its default retention. */

import {html, nothing} from 'lit';
import {bucketLockOf, bucketLockXml} from '../../api/lock.js';
import {HIDDEN, ifAny} from '../../api/optional.js';
import {NAMESPACE, putDocument, s3Xml} from '../../api/s3.js';
import {text, xml} from '../../api/xml.js';
import {factList, fieldsOf} from '../../ui/fields.js';
import {counted} from '../../ui/format.js';
import {BucketConfig} from './config.js';

/** @typedef {import('../../api/lock.js').BucketLock} BucketLock */

/** @type {import('../../ui/fields.js').Choice[]} */
export const MODES = [
  ['', 'None'],
  ['GOVERNANCE', 'Governance', 'Users who may bypass governance retention can still shorten it or delete the version.'],
  ['COMPLIANCE', 'Compliance', 'Nobody can shorten it or delete the version, not even the root user.'],
];

export const PERMANENT = 'Object Lock can never be turned off. It enables versioning, which can then not be suspended.';

/** @param {string} mode */
export function modeName(mode) {
  return MODES.find(([value]) => value === mode)?.[1] ?? mode;
}

/** @param {BucketLock} lock */
function periodOf({period, unit}) {
  return counted(Number(period), unit === 'Years' ? 'year' : 'day');
}

/** What a default retention in compliance mode commits to. @param {BucketLock} lock */
export function complianceWarning(lock) {
  return `Nobody will be able to delete a new version for ${lock.period ? periodOf(lock) : 'that period'}, nor the bucket that holds it.`;
}

/** @param {BucketLock} lock @param {() => void} refresh */
export function defaultRetentionFields(lock, refresh) {
  const {radios, input, select} = fieldsOf(lock, refresh);
  const max = lock.unit === 'Years' ? 100 : 36_500;
  return html`${radios('mode', 'Default retention of new versions', MODES)}
  ${lock.mode
    ? html`<div class="columns">
        ${input('period', 'Retention period', {type: 'number', required: true, min: 1, max})}
        ${select('unit', 'Unit', [['Days', 'Days'], ['Years', 'Years']])}
      </div>`
    : nothing}`;
}

/** @type {import('./config.js').Kind} */
const OBJECT_LOCK = {
  title: 'Object Lock',
  query: 'object-lock',
  about:
    'Protects versions from deletion, until a date or while they have a legal hold. The default retention applies to new versions only.',
  read: (stored) => ({...bucketLockOf(stored), fixed: stored !== ''}),
  write: bucketLockXml,
  summary: (/** @type {BucketLock} */ lock) =>
    lock.enabled
      ? factList([
          ['Status', html`<span class="badge good">Enabled</span>`],
          ['Default retention', lock.mode ? `${modeName(lock.mode)} mode, ${periodOf(lock)}` : 'None'],
        ])
      : html`<p>Disabled</p>`,
  form: (model, refresh) =>
    html`${model.fixed ? nothing : fieldsOf(model, refresh).check('enabled', 'Enable Object Lock', PERMANENT)}
    ${model.enabled ? defaultRetentionFields(model, refresh) : nothing}`,
  warning: (/** @type {BucketLock} */ before, /** @type {BucketLock} */ after) => {
    const enables = after.enabled && !before.enabled;
    const commits = after.mode === 'COMPLIANCE' && bucketLockXml(after) !== bucketLockXml(before);
    const action = enables ? 'Enable Object Lock' : 'Use compliance mode';
    return enables || commits
      ? {title: action, action, text: `${enables ? PERMANENT : ''} ${commits ? complianceWarning(after) : ''}`, type: 'lock'}
      : undefined;
  },
};

/** Property: `bucket`. */
class BucketLockPanel extends BucketConfig {
  constructor() {
    super();
    this.kind = OBJECT_LOCK;
  }

  /** @param {string} body */
  async store(body) {
    const {bucket} = this;
    if (!body && this.stored) {
      throw new Error('Object Lock cannot be turned off. You can remove its default retention.');
    }
    if (!body) {
      return;
    }
    if (!this.stored && bucketLockOf(body).enabled) {
      const versioning = await ifAny(s3Xml({bucket, query: {versioning: ''}}));
      if (versioning !== HIDDEN && text(versioning, 'Status') !== 'Enabled') {
        await putDocument({bucket, query: {versioning: ''}}, xml(`VersioningConfiguration ${NAMESPACE}`, {Status: 'Enabled'}));
        this.announce();
      }
    }
    await super.store(body);
  }
}
customElements.define('bucket-lock', BucketLockPanel);
