/**
 * Every copy of an object that the console makes: to another place, as a move, onto itself with other
 * metadata, or of an older version. `prepare` tells what would happen, and `carryOut` does just that or nothing.
 */

import {endangersOlderVersion, readSource, readTarget} from './copy-facts.js';
import {planCopy} from './copy-plan.js';
import {readHeaders} from './objects.js';
import {ServiceError} from './request.js';
import {isDirectory, s3, s3Xml} from './s3.js';
import {encode} from './sigv4.js';

/** @typedef {import('./objects.js').Place} Place */

/**
 * @typedef {object} Wish
 * @property {Place} source
 * @property {Place} target
 * @property {boolean} [move] whether the source is deleted
 * @property {boolean} [defaultEncryption] that of the target's bucket, in place of the source's
 * @property {Headers} [seen] of the source, if the wish is for that object and no later one
 */

/**
 * @typedef {object} Copy
 * @property {Wish} wish
 * @property {Headers} headers of the source
 * @property {import('./copy-facts.js').Target} target
 * @property {boolean} replaces whether another object than the source is in the way
 * @property {import('./copy-plan.js').Plan} plan
 */

const COPY_BYTES_MAX = 5 * 2 ** 30;

/** Whether a wish is met by RenameObject, which copies nothing and keeps all. @param {Wish} wish */
export function renames({move, source, target}) {
  return Boolean(move) && source.bucket === target.bucket && isDirectory(source.bucket);
}

/** The ETag alone stays when only metadata changes. @param {Headers} one @param {Headers} other */
function isSame(one, other) {
  return ['etag', 'x-amz-version-id', 'last-modified'].every((name) => one.get(name) === other.get(name));
}

/**
 * Finds out what a copy would do. Fails with the reason if there can be none.
 *
 * @param {Wish} wish
 * @returns {Promise<Copy>}
 */
export async function prepare(wish) {
  const [source, target] = await Promise.all([readSource(wish.source), readTarget(wish.target)]);
  const {headers} = source;
  const {bucket, key, versionId} = wish.source;
  const sameKey = bucket === wish.target.bucket && key === wish.target.key;
  const ontoItself = sameKey && !versionId;
  if ((wish.seen && !isSame(wish.seen, headers)) || (ontoItself && target.present?.etag !== headers.get('etag'))) {
    throw new Error('The object was changed in the meantime. Reload it to see its current state.');
  }
  const replaces = Boolean(target.present) && !ontoItself;
  if (renames(wish)) {
    return {wish, headers, target, replaces, plan: {headers: {}, kept: [], lost: [], needs: []}};
  }
  if (Number(headers.get('content-length')) > COPY_BYTES_MAX) {
    throw new Error('The console copies objects of up to 5 GiB. Use a client that copies in parts, such as the AWS CLI.');
  }
  const plan = planCopy(source, target, Boolean(wish.defaultEncryption));
  const changed = [...(sameKey && versionId === 'null' ? [] : [wish.target]), ...(wish.move ? [wish.source] : [])];
  for (const place of changed) {
    if (await endangersOlderVersion(place)) {
      plan.lost.push(`The older version “null” of ${place.key}: versioning is suspended, so this change replaces it.`);
    }
  }
  return {wish, headers, target, replaces, plan};
}

/**
 * Copies, if source and target are still what `prepare` found.
 *
 * @param {Copy} copy
 * @param {Record<string, string>} [metadata] headers in place of those of the source
 */
export async function carryOut({wish, headers, target: {present}, plan}, metadata) {
  const {source, target} = wish;
  const etag = headers.get('etag') ?? '';
  const put = {bucket: target.bucket, key: target.key, method: 'PUT'};
  const condition = present ? {'if-match': present.etag} : {'if-none-match': '*'};
  try {
    if (renames(wish)) {
      const from = {'x-amz-rename-source': '/' + encode(source.key), 'x-amz-rename-source-if-match': etag};
      await s3({...put, query: {renameObject: ''}, headers: {...from, ...condition}});
      return;
    }
    const version = source.versionId ? `?versionId=${encode(source.versionId)}` : '';
    const from = {
      'x-amz-copy-source': `/${encode(source.bucket)}/${encode(source.key)}${version}`,
      'x-amz-copy-source-if-match': etag,
    };
    const replaced = metadata && {'x-amz-metadata-directive': 'REPLACE', ...metadata};
    await s3Xml({...put, headers: {...replaced, ...plan.headers, ...from, ...condition}});
  } catch (error) {
    throw explained(error, plan.needs);
  }
  if (wish.move) {
    await deleteSource(source, headers);
  }
}

/** @param {unknown} error @param {string[]} needs */
function explained(error, needs) {
  if (isConflict(error)) {
    return new Error(
      'Nothing was written: the object or its destination was changed in the meantime, or the destination holds an object that you cannot read.',
    );
  }
  if (error instanceof ServiceError && error.code === 'AccessDenied' && needs.length > 0) {
    const message = `${error.message.replace(/\.$/, '')}. A copy that keeps everything also requires ${needs.join(', ')}.`;
    return new ServiceError(error.code, message, error.status, error.requestId);
  }
  return error;
}

/** @param {unknown} error */
function isConflict(error) {
  return error instanceof ServiceError && ['PreconditionFailed', 'ConditionalRequestConflict'].includes(error.code);
}

/** Deletes the source of a move, if it is still the object that was copied. @param {Place} source @param {Headers} copied */
async function deleteSource({bucket, key}, copied) {
  let reason = 'it was changed in the meantime.';
  try {
    if (isSame(copied, await readHeaders({bucket, key}))) {
      await s3({bucket, key, method: 'DELETE', headers: {'if-match': copied.get('etag') ?? ''}});
      return;
    }
  } catch (error) {
    if (error instanceof ServiceError && error.status === 404) {
      return;
    }
    reason = isConflict(error) || !(error instanceof Error) ? reason : error.message;
  }
  throw new Error(`The object was copied, but the old one was not deleted: ${reason}`);
}
