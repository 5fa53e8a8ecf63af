/** Objects: listings, headers, tags and deletion. */

import {decodeKey, deleteObjects} from './buckets.js';
import {ServiceError} from './request.js';
import {s3, s3Xml} from './s3.js';
import {all, first, parseXml, text, xml} from './xml.js';

/**
 * A row of a listing: an object, one of its versions, or a folder.
 *
 * @typedef {object} Entry
 * @property {string} key a folder's ends in a slash
 * @property {boolean} folder
 * @property {number} size
 * @property {Date} [modified]
 * @property {string} [versionId]
 * @property {boolean} [latest]
 * @property {boolean} [deleted] whether it is a delete marker
 */

/** @typedef {{entries: Entry[], next?: Record<string, string | undefined>}} Page */

/**
 * Lists a folder, a page at a time.
 *
 * @param {string} bucket
 * @param {string} prefix
 * @param {boolean} versions
 * @param {Record<string, string | undefined>} [from] `next` of the page before
 * @returns {Promise<Page>}
 */
export async function listFolder(bucket, prefix, versions, from = {}) {
  const root = await s3Xml({
    bucket,
    query: {
      ...(versions ? {versions: ''} : {'list-type': 2}),
      delimiter: '/',
      'encoding-type': 'url',
      prefix: prefix || undefined,
      ...from,
    },
  });
  const folders = all(root, 'CommonPrefixes').map((element) => ({
    key: decodeKey(text(element, 'Prefix')),
    folder: true,
    size: 0,
  }));
  const names = versions ? ['Version', 'DeleteMarker'] : ['Contents'];
  const objects = Array.from(root.children)
    .filter((element) => names.includes(element.localName))
    .map(entryOf)
    // The object that stands for the folder itself is listed only with its versions, so that they can be deleted.
    .filter(({key}) => versions || key !== prefix || !key.endsWith('/'));
  return {entries: [...folders, ...objects], next: nextPage(root, versions)};
}

/** @param {Element} element @returns {Entry} */
function entryOf(element) {
  return {
    key: decodeKey(text(element, 'Key')),
    folder: false,
    size: Number(text(element, 'Size')),
    modified: new Date(text(element, 'LastModified')),
    versionId: text(element, 'VersionId') || undefined,
    latest: text(element, 'IsLatest') !== 'false',
    deleted: element.localName === 'DeleteMarker',
  };
}

/** @param {Element} root @param {boolean} versions */
function nextPage(root, versions) {
  if (text(root, 'IsTruncated') !== 'true') {
    return undefined;
  }
  return versions
    ? {
        'key-marker': decodeKey(text(root, 'NextKeyMarker')),
        'version-id-marker': text(root, 'NextVersionIdMarker') || undefined,
      }
    : {'continuation-token': text(root, 'NextContinuationToken')};
}

/**
 * The versions of one object, the newest first.
 *
 * @param {string} bucket
 * @param {string} key
 * @returns {Promise<Entry[]>}
 */
export async function listVersions(bucket, key) {
  const query = {versions: '', prefix: key, 'encoding-type': 'url'};
  const root = await s3Xml({bucket, query});
  return Array.from(root.children)
    .filter((element) => ['Version', 'DeleteMarker'].includes(element.localName))
    .map(entryOf)
    .filter((version) => version.key === key);
}

/**
 * Deletes everything below a prefix.
 *
 * @param {string} bucket
 * @param {string} prefix
 * @param {(deleted: number) => void} progress
 * @param {AbortSignal} signal
 */
export async function deleteFolder(bucket, prefix, progress, signal) {
  let deleted = 0;
  for (let token = /** @type {string | undefined} */ (undefined), more = true; more; ) {
    const query = {'list-type': 2, prefix, 'encoding-type': 'url', 'continuation-token': token};
    const root = await s3Xml({bucket, query, signal});
    const keys = all(root, 'Contents').map((object) => ({key: decodeKey(text(object, 'Key'))}));
    if (keys.length > 0) {
      await deleteObjects(bucket, keys, signal);
    }
    deleted += keys.length;
    progress(deleted);
    token = text(root, 'NextContinuationToken');
    more = text(root, 'IsTruncated') === 'true';
  }
}

/** @typedef {{bucket: string, key: string, versionId?: string}} Place */

/** The failure to read an object under SSE-C. */
export class CustomerKeyError extends Error {
  constructor() {
    super(
      'This object is encrypted with a customer-provided key (SSE-C), which the console does not have. ' +
        'Read or copy it with a client that sends the key.',
    );
  }
}

/**
 * The headers of an object, with its encryption context. Fails with ServiceError or CustomerKeyError.
 *
 * @param {Place} place
 * @param {Record<string, string>} [asked] further headers of the request
 */
export async function readHeaders({versionId, ...place}, asked = {}) {
  const call = {...place, query: {versionId}, headers: {'x-coffer-encryption-context-mode': 'ENABLED', ...asked}};
  const head = async () => (await s3({...call, method: 'HEAD'})).headers;
  return head().catch(async (error) => {
    if (!(error instanceof ServiceError && error.status === 400)) {
      throw error;
    }
    // HEAD has no body that would tell a missing key from expired credentials, which this GET renews.
    await s3({...call, headers: {range: 'bytes=0-0'}}).catch((told) => {
      if (told.code !== 'InvalidRange') {
        throw told.code === 'InvalidRequest' ? new CustomerKeyError() : told;
      }
    });
    return head();
  });
}

/** @typedef {{key: string, value: string}} Tag */

/** Reads the tags of an object or bucket. @param {string} answer @returns {Tag[]} */
export function tagsOf(answer) {
  const tags = all(first(parseXml(answer), 'TagSet'), 'Tag');
  return tags.map((tag) => ({key: text(tag, 'Key'), value: text(tag, 'Value')}));
}

/** Writes the tags of an object or bucket. @param {Tag[]} tags */
export function tagging(tags) {
  return xml('Tagging xmlns="http://s3.amazonaws.com/doc/2006-03-01/"', {
    TagSet: {Tag: tags.map(({key, value}) => ({Key: key, Value: value}))},
  });
}

/** The tags of an object. @param {Place} place */
export async function readTags({versionId, ...place}) {
  const response = await s3({...place, query: {tagging: '', versionId}});
  return tagsOf(await response.text());
}

/** @param {Place} place @param {Tag[]} tags */
export async function writeTags({versionId, ...place}, tags) {
  await s3({...place, method: 'PUT', query: {tagging: '', versionId}, body: tagging(tags)});
}
