/** What has to be known before an object is copied: of the object, and of the place that it goes to. */

import {decodeKey} from './buckets.js';
import {CustomerKeyError, readHeaders, readTags} from './objects.js';
import {HIDDEN, ifAny} from './optional.js';
import {isDirectory, s3Xml} from './s3.js';
import {all, first, text} from './xml.js';

/** @typedef {import('./objects.js').Place} Place */
/** @typedef {{grantee: string, permission: string}} Grant the grantee as headers name it */

/**
 * @typedef {object} Source
 * @property {Place} place
 * @property {Headers} headers
 * @property {number | 'hidden'} tags how many
 * @property {{grants: Grant[], foreign: boolean} | 'hidden'} acl without grants if only the owner has access;
 *     `foreign` if that is another account than the user's
 * @property {{mode: string, until: string} | undefined | 'hidden'} retention if it lasts
 * @property {boolean | 'hidden'} legalHold
 */

/**
 * What the user may not read of a bucket counts as possible: the node refuses a copy that asks for too much.
 *
 * @typedef {object} Target
 * @property {Place} place
 * @property {{etag: string, size: number, modified: string} | undefined} present the object that is there
 * @property {string} versioning `Enabled`, `Suspended`, `hidden` or empty
 * @property {boolean} acls
 * @property {boolean} publicAcls
 * @property {boolean} locks
 * @property {string} directoryKey the KMS key of a directory bucket, `hidden` or empty
 */

/**
 * A text in a setting of a general purpose bucket, or of an object in it; empty if there is none.
 *
 * @param {{bucket: string, key?: string, versionId?: string}} of
 * @param {string} name
 * @param {string} path
 */
async function setting({versionId, ...of}, name, path) {
  const root = isDirectory(of.bucket) ? undefined : await ifAny(s3Xml({...of, query: {[name]: '', versionId}}));
  return root === HIDDEN ? HIDDEN : text(root, path);
}

/** @param {string} bucket */
async function hasAcls(bucket) {
  const ownership = await setting({bucket}, 'ownershipControls', 'Rule/ObjectOwnership');
  return !isDirectory(bucket) && ownership !== 'BucketOwnerEnforced';
}

/** @param {string} bucket */
async function hasLocks(bucket) {
  return (await setting({bucket}, 'object-lock', 'ObjectLockEnabled')) !== '';
}

/** @param {Place} place @returns {Promise<Source>} */
export async function readSource(place) {
  const headers = await readHeaders(place);
  const tags = Number(headers.get('x-amz-tagging-count'));
  // Locks need versioning. HEAD leaves out what the user may not see of them.
  const locks = headers.has('x-amz-version-id') && (await hasLocks(place.bucket));
  const [readable, acl, retention, hold] = await Promise.all([
    tags === 0 || ifAny(readTags(place)),
    readAcl(place),
    locks ? readRetention(place, Date.parse(headers.get('date') ?? '') || Date.now()) : undefined,
    locks ? setting(place, 'legal-hold', 'Status') : '',
  ]);
  return {place, headers, tags: readable === HIDDEN ? HIDDEN : tags, acl, retention, legalHold: hold === HIDDEN ? HIDDEN : hold === 'ON'};
}

/** @param {Place} place @param {number} now by the node's clock @returns {Promise<Source['retention']>} */
async function readRetention({versionId, ...place}, now) {
  const root = await ifAny(s3Xml({...place, query: {retention: '', versionId}}));
  if (root === HIDDEN) {
    return HIDDEN;
  }
  const until = text(root, 'RetainUntilDate');
  return Date.parse(until) > now ? {mode: text(root, 'Mode'), until} : undefined;
}

/** @param {Place} place @returns {Promise<Source['acl']>} */
async function readAcl({versionId, ...place}) {
  if (!(await hasAcls(place.bucket))) {
    return {grants: [], foreign: false};
  }
  const [root, own] = await Promise.all([
    ifAny(s3Xml({...place, query: {acl: '', versionId}})),
    ifAny(s3Xml({query: {'max-buckets': 1}})),
  ]);
  if (root === HIDDEN) {
    return HIDDEN;
  }
  const owner = text(root, 'Owner/ID');
  const foreign = own !== HIDDEN && text(own, 'Owner/ID') !== owner;
  const grants = all(first(root, 'AccessControlList'), 'Grant').map((grant) => ({
    grantee: first(grant, 'Grantee/URI') ? `uri="${text(grant, 'Grantee/URI')}"` : `id="${text(grant, 'Grantee/ID')}"`,
    permission: text(grant, 'Permission'),
  }));
  const usual = grants.every(({grantee, permission}) => grantee === `id="${owner}"` && permission === 'FULL_CONTROL');
  return {grants: usual && !foreign ? [] : grants, foreign};
}

/** @param {Place} place @returns {Promise<Target>} */
export async function readTarget(place) {
  const {bucket} = place;
  const [present, versioning, acls, blocked, locks, directoryKey] = await Promise.all([
    readPresent(place),
    setting({bucket}, 'versioning', 'Status'),
    hasAcls(bucket),
    setting({bucket}, 'publicAccessBlock', 'BlockPublicAcls'),
    hasLocks(bucket),
    isDirectory(bucket) ? readDirectoryKey(bucket) : '',
  ]);
  return {place, present, versioning, acls, publicAcls: blocked !== 'true', locks, directoryKey};
}

/** @param {string} bucket */
async function readDirectoryKey(bucket) {
  const root = await ifAny(s3Xml({bucket, query: {encryption: ''}}));
  return root === HIDDEN ? HIDDEN : text(root, 'Rule/ApplyServerSideEncryptionByDefault/KMSMasterKeyID');
}

/** An object that the user may not see counts as absent, which the write then demands. @param {Place} place */
async function readPresent({bucket, key}) {
  try {
    const head = await ifAny(readHeaders({bucket, key}));
    if (!head || head === HIDDEN) {
      return undefined;
    }
    const header = (/** @type {string} */ name) => head.get(name) ?? '';
    return {etag: header('etag'), size: Number(header('content-length')), modified: header('last-modified')};
  } catch (error) {
    if (!(error instanceof CustomerKeyError)) {
      throw error;
    }
    const query = {'list-type': 2, prefix: key, 'max-keys': 1, 'encoding-type': 'url'};
    const listed = first(await s3Xml({bucket, query}), 'Contents');
    return decodeKey(text(listed, 'Key')) === key
      ? {etag: text(listed, 'ETag'), size: Number(text(listed, 'Size')), modified: text(listed, 'LastModified')}
      : undefined;
  }
}

/**
 * Whether a change of this key destroys an older version: while versioning is suspended, each
 * change takes the place of the version `null`, wherever that is in the history.
 *
 * @param {Place} place
 */
export async function endangersOlderVersion({bucket, key}) {
  if ((await setting({bucket}, 'versioning', 'Status')) !== 'Suspended') {
    return false;
  }
  const query = {versions: '', prefix: key, 'encoding-type': 'url'};
  const root = await ifAny(s3Xml({bucket, query}));
  const versions = root === HIDDEN ? [] : all(root, 'Version').filter((one) => decodeKey(text(one, 'Key')) === key);
  return versions.some((one) => text(one, 'VersionId') === 'null' && text(one, 'IsLatest') === 'false');
}
