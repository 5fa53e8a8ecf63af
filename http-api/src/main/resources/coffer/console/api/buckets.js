/** Buckets: creation, emptying and deletion. */

import {crc32} from './crc32.js';
import {health} from './health.js';
import {bypassHeader} from './lock.js';
import {ServiceError} from './request.js';
import {isDirectory, NAMESPACE, s3} from './s3.js';
import {all, parseXml, text, xml} from './xml.js';

/**
 * @param {string} bucket
 * @param {{zone?: string, lock?: boolean}} options `zone` makes it a directory bucket
 */
export async function createBucket(bucket, {zone, lock}) {
  const {region} = document.documentElement.dataset;
  await s3({
    bucket,
    method: 'PUT',
    headers: {'x-amz-bucket-object-lock-enabled': lock ? 'true' : undefined},
    body: zone
      ? xml(`CreateBucketConfiguration ${NAMESPACE}`, {
          Location: {Type: 'AvailabilityZone', Name: zone},
          Bucket: {DataRedundancy: 'SingleAvailabilityZone', Type: 'Directory'},
        })
      : region === 'us-east-1'
        ? undefined
        : xml(`CreateBucketConfiguration ${NAMESPACE}`, {LocationConstraint: region}),
  });
}

/** The zones in which this cluster has nodes; none if the status cannot be read. @returns {Promise<string[]>} */
export async function listZones() {
  if (!health.status) {
    await health.refresh();
  }
  const nodes = health.status?.nodes ?? [];
  return [...new Set(nodes.map(({zone}) => zone))].sort();
}

/**
 * An object as it is deleted.
 *
 * @typedef {{key: string, versionId?: string}} Version
 */

/**
 * Deletes up to 1,000 objects. Fails with ServiceError if one was refused; the others are deleted.
 *
 * @param {string} bucket
 * @param {Version[]} objects
 * @param {AbortSignal} [signal]
 * @param {boolean} [bypass] whether to override retention in governance mode
 */
export async function deleteObjects(bucket, objects, signal, bypass = false) {
  const body = xml(`Delete ${NAMESPACE}`, {
    Object: objects.map(({key, versionId}) => ({Key: key, VersionId: versionId})),
    Quiet: true,
  });
  const response = await s3({
    bucket,
    method: 'POST',
    query: {delete: ''},
    // S3 refuses this operation without a checksum.
    headers: {'x-amz-checksum-crc32': crc32(new TextEncoder().encode(body)), ...bypassHeader(bypass)},
    body,
    signal,
  });
  const refused = all(parseXml(await response.text()), 'Error')[0];
  if (refused) {
    const key = objects.length > 1 ? `${text(refused, 'Key')}: ` : '';
    throw new ServiceError(text(refused, 'Code'), key + text(refused, 'Message'), response.status, '');
  }
}

/**
 * Deletes everything in a bucket: objects, their versions, and unfinished uploads.
 *
 * @param {string} bucket
 * @param {(deleted: number) => void} progress
 * @param {AbortSignal} signal
 * @param {boolean} bypass whether to override retention in governance mode
 */
export async function emptyBucket(bucket, progress, signal, bypass) {
  const directory = isDirectory(bucket);
  /** @type {Record<string, string | undefined>} */
  let next = directory ? {'list-type': '2'} : {versions: ''};
  let deleted = 0;
  for (let truncated = true; truncated; ) {
    const query = {'encoding-type': 'url', ...next};
    const root = parseXml(await (await s3({bucket, query, signal})).text());
    const found = ['Contents', 'Version', 'DeleteMarker'].flatMap((name) => all(root, name));
    const objects = found.map((element) => ({
      key: decodeKey(text(element, 'Key')),
      versionId: text(element, 'VersionId') || undefined,
    }));
    if (objects.length > 0) {
      await deleteObjects(bucket, objects, signal, bypass);
    }
    deleted += objects.length;
    progress(deleted);
    truncated = text(root, 'IsTruncated') === 'true';
    next = directory
      ? {'list-type': '2', 'continuation-token': text(root, 'NextContinuationToken')}
      : {
          versions: '',
          'key-marker': decodeKey(text(root, 'NextKeyMarker')),
          'version-id-marker': text(root, 'NextVersionIdMarker') || undefined,
        };
  }
  await abortUploads(bucket, signal);
}

/** @param {string} bucket @param {AbortSignal} signal */
async function abortUploads(bucket, signal) {
  for (let more = true; more; ) {
    const query = {uploads: '', 'encoding-type': 'url'};
    const root = parseXml(await (await s3({bucket, query, signal})).text());
    const uploads = all(root, 'Upload');
    for (const upload of uploads) {
      const key = decodeKey(text(upload, 'Key'));
      await s3({bucket, key, method: 'DELETE', query: {uploadId: text(upload, 'UploadId')}, signal});
    }
    more = uploads.length > 0 && text(root, 'IsTruncated') === 'true';
  }
}

/** Decodes a key of a listing with `encoding-type=url`. @param {string} encoded */
export function decodeKey(encoded) {
  return decodeURIComponent(encoded.replaceAll('+', ' '));
}
