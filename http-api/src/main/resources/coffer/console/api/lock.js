/** Object Lock: the default retention of buckets, and the retention and legal hold of versions. */

import {HIDDEN, ifAny} from './optional.js';
import {ServiceError} from './request.js';
import {isDirectory, NAMESPACE, putDocument, s3Xml} from './s3.js';
import {parseXml, text, xml} from './xml.js';

/** @typedef {import('./objects.js').Place} Place */
/** @typedef {{mode: string, until: string}} Retention `mode` is `GOVERNANCE` or `COMPLIANCE` */

/**
 * @typedef {object} BucketLock
 * @property {boolean} enabled
 * @property {string} mode of the default retention; empty without one
 * @property {string} period
 * @property {string} unit `Days` or `Years`
 */

/**
 * @typedef {object} Lock
 * @property {Retention | undefined | 'hidden'} retention also one that has ended
 * @property {boolean} retained whether the retention lasts, by the node's clock
 * @property {boolean | 'hidden'} hold
 */

/** @param {string} stored empty for a bucket without Object Lock @returns {BucketLock} */
export function bucketLockOf(stored) {
  const root = stored ? parseXml(stored) : undefined;
  const years = text(root, 'Rule/DefaultRetention/Years');
  return {
    enabled: text(root, 'ObjectLockEnabled') === 'Enabled',
    mode: text(root, 'Rule/DefaultRetention/Mode'),
    period: years || text(root, 'Rule/DefaultRetention/Days'),
    unit: years ? 'Years' : 'Days',
  };
}

/** Empty for a bucket without Object Lock. @param {BucketLock} lock */
export function bucketLockXml({enabled, mode, period, unit}) {
  return enabled
    ? xml(`ObjectLockConfiguration ${NAMESPACE}`, {
        ObjectLockEnabled: 'Enabled',
        Rule: mode ? {DefaultRetention: {Mode: mode, [unit]: period}} : undefined,
      })
    : '';
}

/** Whether a bucket has Object Lock, or the user may not know. @param {string} bucket */
export async function mayHaveLocks(bucket) {
  return !isDirectory(bucket) && (await ifAny(s3Xml({bucket, query: {'object-lock': ''}}))) !== undefined;
}

/**
 * The lock of a version; undefined if its bucket has no Object Lock.
 *
 * @param {Place} place
 * @param {number} now by the node's clock
 * @returns {Promise<Lock | undefined>}
 */
export async function readLock({versionId, ...place}, now) {
  /** @param {string} name */
  const read = (name) => ifAny(s3Xml({...place, query: {[name]: '', versionId}}));
  try {
    const [kept, held] = await Promise.all([read('retention'), read('legal-hold')]);
    if (kept === HIDDEN && held === HIDDEN && !(await mayHaveLocks(place.bucket))) {
      return undefined;
    }
    const until = kept === HIDDEN ? '' : text(kept, 'RetainUntilDate');
    return {
      retention: kept === HIDDEN ? HIDDEN : until ? {mode: text(kept, 'Mode'), until} : undefined,
      retained: Date.parse(until) > now,
      hold: held === HIDDEN ? HIDDEN : text(held, 'Status') === 'ON',
    };
  } catch (error) {
    if (error instanceof ServiceError && error.code === 'InvalidRequest') {
      return undefined;
    }
    throw error;
  }
}

/** The header that overrides a retention in governance mode. @param {boolean} bypass */
export function bypassHeader(bypass) {
  return {'x-amz-bypass-governance-retention': bypass ? 'true' : undefined};
}

/** @param {Place} place @param {Retention | undefined} retention @param {boolean} bypass */
export async function writeRetention({versionId, ...place}, retention, bypass) {
  const body = xml(`Retention ${NAMESPACE}`, {Mode: retention?.mode, RetainUntilDate: retention?.until});
  await putDocument({...place, query: {retention: '', versionId}, headers: bypassHeader(bypass)}, body);
}

/** @param {Place} place @param {boolean} on */
export async function writeHold({versionId, ...place}, on) {
  const body = xml(`LegalHold ${NAMESPACE}`, {Status: on ? 'ON' : 'OFF'});
  await putDocument({...place, query: {'legal-hold': '', versionId}}, body);
}
