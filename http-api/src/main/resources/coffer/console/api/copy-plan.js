/**
 * What a copy keeps of an object, and what it cannot. CopyObject itself keeps only metadata, tags and
 * the algorithm of the checksum; all else has to be asked for by headers.
 */

import {HIDDEN} from './optional.js';
import {decodedWord} from './metadata.js';
import {isDirectory} from './s3.js';

/** @typedef {import('./copy-facts.js').Source} Source */
/** @typedef {import('./copy-facts.js').Target} Target */

/**
 * @typedef {object} Plan
 * @property {Record<string, string>} headers of CopyObject
 * @property {string[]} kept in a few words each
 * @property {string[]} lost a sentence each
 * @property {string[]} needs the permissions that the headers take
 */

/** @type {Record<string, string>} */
export const ENCRYPTIONS = {AES256: 'SSE-S3', 'aws:kms': 'SSE-KMS', 'aws:kms:dsse': 'DSSE-KMS'};

const SSE = 'x-amz-server-side-encryption';
const KEY = `${SSE}-aws-kms-key-id`;
const BUCKET_KEY = `${SSE}-bucket-key-enabled`;
const CONTEXT = `${SSE}-context`;
const NO_CONTEXT = btoa('{}');
const STORAGE_CLASS = 'x-amz-storage-class';
const REDIRECT = 'x-amz-website-redirect-location';

/**
 * @param {Source} source
 * @param {Target} target
 * @param {boolean} defaultEncryption whether the user wants that of the target's bucket
 * @returns {Plan}
 */
export function planCopy(source, target, defaultEncryption) {
  const parts = [
    ...(defaultEncryption ? [] : encryption(source, target)),
    tags(source, target),
    ...acl(source, target),
    retention(source, target),
    legalHold(source, target),
    storageClass(source, target),
    redirect(source, target),
  ];
  return {
    headers: Object.assign({}, ...parts.map(({headers}) => headers)),
    kept: parts.flatMap(({kept}) => kept ?? []),
    lost: parts.flatMap(({lost}) => lost ?? []),
    needs: parts.flatMap(({needs}) => needs ?? []),
  };
}

/** @typedef {{headers?: Record<string, string>, kept?: string, lost?: string, needs?: string}} Part */

/** @param {Source} source @param {Target} target @returns {Part[]} */
function encryption(source, target) {
  const algorithm = source.headers.get(SSE) ?? '';
  const key = source.headers.get(KEY);
  const name = ENCRYPTIONS[algorithm];
  if (!key) {
    return [{headers: {[SSE]: algorithm}, kept: name}];
  }
  const {place, directoryKey} = target;
  const takesKey =
    place.bucket === source.place.bucket || [key, key.split('/').at(-1), HIDDEN].includes(directoryKey);
  if (isDirectory(place.bucket) && (algorithm !== 'aws:kms' || !takesKey)) {
    const instead = directoryKey ? 'the bucket’s default encryption' : 'SSE-S3';
    return [{lost: `${name} with its key: this directory bucket does not support it. The object gets ${instead}.`}];
  }
  return [
    {headers: {[SSE]: algorithm, [KEY]: key}, kept: `${name} with its key`, needs: 'kms:Decrypt and kms:GenerateDataKey'},
    bucketKey(source, target),
    context(source, target),
  ];
}

/** @param {Source} source @param {Target} target @returns {Part} */
function bucketKey(source, target) {
  const used = source.headers.get(BUCKET_KEY) === 'true';
  if (isDirectory(source.place.bucket) || isDirectory(target.place.bucket)) {
    return used ? {lost: 'The bucket key: copies from or to a directory bucket use the KMS key itself.'} : {};
  }
  return {headers: {[BUCKET_KEY]: String(used)}, kept: used ? 'bucket key' : undefined};
}

/** @param {Source} source @param {Target} target @returns {Part} */
function context({headers}, {place}) {
  const pairs = headers.get(CONTEXT);
  if (pairs === null) {
    return {lost: 'The encryption context, if there is one: the answer lacks its header, which a proxy may have removed.'};
  }
  if (pairs === NO_CONTEXT) {
    return {};
  }
  return isDirectory(place.bucket)
    ? {lost: 'The encryption context: directory buckets do not support one.'}
    : {headers: {[CONTEXT]: pairs}, kept: 'encryption context'};
}

/** @param {Source} source @param {Target} target @returns {Part} */
function tags({tags: count}, {place}) {
  if (count === 0) {
    return {};
  }
  const headers = {'x-amz-tagging-directive': 'REPLACE'};
  if (isDirectory(place.bucket)) {
    return {headers, lost: 'The tags: directory buckets do not support object tags.'};
  }
  return count === HIDDEN
    ? {headers, lost: 'The tags: you do not have permission to read them (s3:GetObjectTagging).'}
    : {kept: 'tags', needs: 's3:PutObjectTagging'};
}

/** @param {Source} source @param {Target} target @returns {Part[]} */
function acl({acl: found}, {acls, publicAcls}) {
  if (found === HIDDEN) {
    return [{lost: 'The ACL, if there is one: you do not have permission to read it (s3:GetObjectAcl).'}];
  }
  const owner = found.foreign ? {lost: 'The owner: the object belongs to another account, and its copy will not.'} : {};
  if (found.grants.length === 0) {
    return [owner];
  }
  if (!acls) {
    return [owner, {lost: 'The ACL: the bucket has ACLs disabled.'}];
  }
  if (!publicAcls && found.grants.some(({grantee}) => /\/(AllUsers|AuthenticatedUsers)"$/.test(grantee))) {
    return [owner, {lost: 'The ACL: it is public, and the bucket blocks public ACLs.'}];
  }
  /** @type {Record<string, string>} */
  const headers = {};
  for (const {grantee, permission} of found.grants) {
    const name = `x-amz-grant-${permission.toLowerCase().replace('_', '-')}`;
    headers[name] = name in headers ? `${headers[name]}, ${grantee}` : grantee;
  }
  return [owner, {headers, kept: 'ACL', needs: 's3:PutObjectAcl'}];
}

/** @param {Source} source @param {Target} target @returns {Part} */
function retention({retention: found}, {locks}) {
  if (found === HIDDEN) {
    return {lost: 'The retention, if there is one: you do not have permission to read it (s3:GetObjectRetention).'};
  }
  if (!found) {
    return {};
  }
  const words = `${found.mode.toLowerCase()} retention until ${found.until.slice(0, 10)}`;
  const headers = {'x-amz-object-lock-mode': found.mode, 'x-amz-object-lock-retain-until-date': found.until};
  return locks
    ? {headers, kept: words, needs: 's3:PutObjectRetention'}
    : {lost: `The ${words}: the bucket does not have Object Lock enabled.`};
}

/** @param {Source} source @param {Target} target @returns {Part} */
function legalHold({legalHold: held}, {locks}) {
  if (held === HIDDEN) {
    return {lost: 'The legal hold, if there is one: you do not have permission to read it (s3:GetObjectLegalHold).'};
  }
  if (!held) {
    return {};
  }
  return locks
    ? {headers: {'x-amz-object-lock-legal-hold': 'ON'}, kept: 'legal hold', needs: 's3:PutObjectLegalHold'}
    : {lost: 'The legal hold: the bucket does not have Object Lock enabled.'};
}

/** That of a directory bucket is the bucket's, not the object's. @param {Source} source @param {Target} target @returns {Part} */
function storageClass(source, {place}) {
  const name = source.headers.get(STORAGE_CLASS);
  if (!name || isDirectory(source.place.bucket)) {
    return {};
  }
  return isDirectory(place.bucket)
    ? {lost: `The storage class ${name}: a directory bucket has a fixed storage class.`}
    : {headers: {[STORAGE_CLASS]: name}, kept: `storage class ${name}`};
}

/** @param {Source} source @param {Target} target @returns {Part} */
function redirect({headers}, {place}) {
  const location = headers.get(REDIRECT);
  if (!location) {
    return {};
  }
  return isDirectory(place.bucket)
    ? {lost: 'The website redirect: directory buckets do not support one.'}
    : {headers: {[REDIRECT]: decodedWord(location)}, kept: 'website redirect'};
}
