/** The API of S3. */

import {crc32} from './crc32.js';
import {refusal} from './request.js';
import {session} from './session.js';
import {encode} from './sigv4.js';
import {all, parseXml, text} from './xml.js';

/** @typedef {import('./request.js').Call} Call */

export const NAMESPACE = 'xmlns="http://s3.amazonaws.com/doc/2006-03-01/"';

/**
 * Sends a request. Fails with ServiceError.
 *
 * @param {Omit<Call, 'service' | 'path'> & {bucket?: string, key?: string}} call
 * @returns {Promise<Response>}
 */
export function s3({bucket, key, ...call}) {
  return session.send({...call, service: 's3', path: pathOf(bucket, key)});
}

/**
 * Sends a request; returns the root element of the answer. Long operations may fail after their
 * status was sent; this fails with ServiceError then, too.
 *
 * @param {Parameters<typeof s3>[0]} call
 * @returns {Promise<Element>}
 */
export async function s3Xml(call) {
  const response = await s3(call);
  const body = (await response.text()).trim();
  const root = parseXml(body);
  if (root.localName === 'Error') {
    throw refusal(response.status, response.headers, body);
  }
  return root;
}

/**
 * Puts a text with its checksum, without which S3 refuses whatever has to do with Object Lock.
 *
 * @param {Parameters<typeof s3>[0]} call
 * @param {string} body
 */
export function putDocument(call, body) {
  const headers = {...call.headers, 'x-amz-checksum-crc32': crc32(new TextEncoder().encode(body))};
  return s3({...call, method: 'PUT', headers, body});
}

/**
 * The URL's path of a bucket or object. Browsers resolve parts like `..` in a path: a key with such
 * parts is sent as one part, with its slashes encoded.
 *
 * @param {string} [bucket]
 * @param {string} [key]
 */
export function pathOf(bucket, key) {
  if (bucket === undefined || key === undefined) {
    return bucket === undefined ? '/' : `/${encode(bucket)}`;
  }
  const parts = key.split('/');
  const resolved = parts.includes('.') || parts.includes('..');
  return `/${encode(bucket)}/${resolved ? encode(key) : parts.map(encode).join('/')}`;
}

/** Whether a name is that of a directory bucket. @param {string} bucket */
export function isDirectory(bucket) {
  return bucket.endsWith('--x-s3');
}

/** The zone of a directory bucket. @param {string} bucket */
export function zoneOf(bucket) {
  return isDirectory(bucket) ? (bucket.split('--').at(-2) ?? '') : '';
}

/** The ARN of a bucket. @param {string} bucket */
export function arnOf(bucket) {
  return isDirectory(bucket)
    ? `arn:aws:s3express:${document.documentElement.dataset.region}:${session.user?.account}:bucket/${bucket}`
    : `arn:aws:s3:::${bucket}`;
}

/** @typedef {{name: string, created: Date}} Bucket */

/**
 * Lists the buckets of a kind.
 *
 * @param {'s3' | 's3express'} kind
 * @param {{partial?: boolean}} [options] whether to leave out a zone that does not answer, in place of failing
 * @returns {Promise<Bucket[]>}
 */
export async function listBuckets(kind, {partial = false} = {}) {
  /** @type {Bucket[]} */
  const buckets = [];
  /** @type {string | undefined} */
  let token;
  do {
    const response = await session.send({
      service: kind,
      headers: partial ? {'x-coffer-partial-listing': 'true'} : {},
      query:
        kind === 's3'
          ? {'continuation-token': token, 'max-buckets': 1000}
          : {'continuation-token': token, 'max-directory-buckets': 1000},
    });
    const root = parseXml(await response.text());
    for (const bucket of all(all(root, 'Buckets')[0], 'Bucket')) {
      buckets.push({
        name: text(bucket, 'Name'),
        created: new Date(text(bucket, 'CreationDate')),
      });
    }
    token = text(root, 'ContinuationToken') || undefined;
  } while (token);
  return buckets;
}
