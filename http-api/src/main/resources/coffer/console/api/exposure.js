/** Whether a bucket is public. */

import {isPublicAccessPoint, listAccessPoints} from './access-points.js';
import {aclOf, publicGrants} from './acl.js';
import {allowing, isForEveryone, readPolicy} from './bucket-policy.js';
import {HIDDEN, ifAny} from './optional.js';
import {isDirectory, s3Xml} from './s3.js';
import {text} from './xml.js';

/**
 * `possible` if single objects or access points may be public, which no request about the bucket tells.
 *
 * @typedef {{level: 'public' | 'unknown' | 'possible' | 'private', reason: string}} Exposure
 */

/** How many access points of a bucket are examined. */
const ACCESS_POINTS_MAX = 10;

/** @type {Exposure} */
const UNREADABLE = {
  level: 'unknown',
  reason: 'Your policies do not let you read all the settings that decide whether this bucket is public.',
};

/**
 * Never fails, and says `private` only if that is certain. A bucket that blocks public access, as new ones do,
 * takes one request.
 *
 * @param {string} bucket
 * @returns {Promise<Exposure>}
 */
export async function exposureOf(bucket) {
  if (isDirectory(bucket)) {
    return {level: 'private', reason: 'Directory buckets are never public.'};
  }
  try {
    const block = await setting(bucket, 'publicAccessBlock');
    const blocks = (/** @type {string} */ name) => block !== HIDDEN && text(block, name) === 'true';
    const found = [
      blocks('RestrictPublicBuckets') ? undefined : await byPolicy(bucket),
      blocks('IgnorePublicAcls') ? undefined : await byAcls(bucket),
    ];
    const [worst] = ['public', 'unknown', 'possible'].flatMap((level) => found.filter((one) => one?.level === level));
    if (worst?.level === 'public' && block === HIDDEN) {
      return {level: 'unknown', reason: `${worst.reason} You may not read whether public access is blocked.`};
    }
    return worst ?? {level: 'private', reason: 'No policy or ACL in force grants public access.'};
  } catch (error) {
    return {level: 'unknown', reason: `Whether this bucket is public could not be read: ${/** @type {Error} */ (error).message}`};
  }
}

/** @param {string} bucket @param {string} name */
function setting(bucket, name) {
  return ifAny(s3Xml({bucket, query: {[name]: ''}}));
}

/** @param {string} bucket @returns {Promise<boolean | 'hidden'>} */
async function hasPublicAcl(bucket) {
  const acl = await setting(bucket, 'acl');
  return acl === HIDDEN ? HIDDEN : publicGrants(aclOf(acl)).length > 0;
}

/** @param {string} bucket @returns {Promise<Exposure | undefined>} */
async function byAcls(bucket) {
  const ownership = await setting(bucket, 'ownershipControls');
  if (ownership !== HIDDEN && text(ownership, 'Rule/ObjectOwnership') === 'BucketOwnerEnforced') {
    return undefined;
  }
  const granted = await hasPublicAcl(bucket);
  if (granted === true) {
    return {level: 'public', reason: 'The bucket’s ACL grants public access.'};
  }
  return granted === HIDDEN || ownership === HIDDEN
    ? UNREADABLE
    : {level: 'possible', reason: 'The bucket is not public, but the ACLs of its objects can make them public.'};
}

/** @param {string} bucket @returns {Promise<Exposure | undefined>} */
async function byPolicy(bucket) {
  /** @type {Exposure} */
  const exposed = {level: 'public', reason: 'The bucket policy grants public access.'};
  const status = await setting(bucket, 'policyStatus');
  if (!status) {
    return undefined;
  }
  const cleared = status !== HIDDEN && text(status, 'IsPublic') === 'false';
  // The status is also true for a public ACL, which the block may ignore.
  if (status !== HIDDEN && !cleared && (await hasPublicAcl(bucket)) === false) {
    return exposed;
  }
  const policy = await readPolicy(bucket);
  if (policy === HIDDEN) {
    return UNREADABLE;
  }
  const open = allowing(policy).filter((statement) => isForEveryone(statement) || statement.NotPrincipal);
  if (!cleared && open.length > 0) {
    return open.some((statement) => isForEveryone(statement) && !statement.Condition)
      ? exposed
      : {level: 'unknown', reason: 'The bucket policy allows everyone, under conditions. Check whether they are narrow enough.'};
  }
  return open.some(({Condition}) => /AccessPoint/i.test(JSON.stringify(Condition ?? {}))) ? byAccessPoints(bucket) : undefined;
}

/** For a bucket whose policy leaves the decision to access points. @param {string} bucket @returns {Promise<Exposure>} */
async function byAccessPoints(bucket) {
  const points = await ifAny(listAccessPoints(bucket));
  for (const {name} of points === HIDDEN ? [] : (points ?? []).slice(0, ACCESS_POINTS_MAX)) {
    if ((await isPublicAccessPoint(name)) === true) {
      return {level: 'public', reason: `The policy of the access point ${name} grants public access.`};
    }
  }
  return {level: 'possible', reason: 'The bucket policy delegates to access points, whose policies can make objects public.'};
}
