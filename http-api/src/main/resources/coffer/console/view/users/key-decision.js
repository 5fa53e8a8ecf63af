/** What policies decide about a request for objects, which also needs the KMS key of their bucket. */

import {kms} from '../../api/kms.js';
import {ServiceError} from '../../api/request.js';
import {isDirectory, s3Xml} from '../../api/s3.js';
import {text} from '../../api/xml.js';
import {messageOf} from '../../ui/error.js';
import {decide} from '../decision.js';

/** @typedef {import('../decision.js').Decision} Decision */
/** @typedef {{arn: string, action: string, resource: string}} Question */

/** What an action needs on the key, always and for multipart uploads. Policies ignore the case of actions. */
const NEEDS = new Map([
  ['s3:getobject', {always: ['kms:Decrypt'], multipart: []}],
  ['s3:getobjectversion', {always: ['kms:Decrypt'], multipart: []}],
  ['s3:putobject', {always: ['kms:GenerateDataKey'], multipart: ['kms:Decrypt']}],
  ['s3express:createsession', {always: ['kms:GenerateDataKey', 'kms:Decrypt'], multipart: []}],
]);

/** The ARN of a bucket, which ends with its name, at the start of a resource. */
const BUCKET = /^arn:aws:(?:s3:::|s3express:[^:]*:[^:]*:bucket\/)([a-z0-9.-]+)(?=\/|$)/;

/**
 * Like `decide`, but an action is allowed only if the bucket's default key is allowed too. Fails with ServiceError.
 *
 * @param {Question} question
 * @returns {Promise<Decision>}
 */
export async function decideWithKey(question) {
  const decision = await decide(question);
  const needs = NEEDS.get(question.action.toLowerCase());
  const [bucketArn, bucket] = BUCKET.exec(question.resource) ?? [];
  if (!decision.allowed || !needs || !bucketArn) {
    return decision;
  }
  let key;
  try {
    key = await defaultKey(bucket);
  } catch (error) {
    const reason = `The bucket’s key could not be looked up: ${messageOf(error)}`;
    return {allowed: true, answer: 'Yes, unless a KMS key is needed', style: 'warning', reason};
  }
  if (!key) {
    return decision;
  }
  const service = isDirectory(bucket) ? 's3express' : 's3';
  const context = {
    'aws:ViaAWSService': 'true',
    'kms:ViaService': `${service}.${document.documentElement.dataset.region}.amazonaws.com`,
    [`kms:EncryptionContext:aws:${service}:arn`]: key.bucketKey ? bucketArn : question.resource,
  };
  for (const action of [...needs.always, ...needs.multipart]) {
    if (!(await decide({arn: question.arn, action, resource: key.arn, context})).allowed) {
      const reason = `The bucket encrypts with the key ${key.arn}, and the policies do not allow ${action} on it.`;
      return needs.always.includes(action)
        ? {allowed: false, answer: 'No, the KMS key is not allowed', style: 'danger', reason}
        : {allowed: true, answer: 'Yes, except multipart uploads', style: 'warning', reason};
    }
  }
  return decision;
}

/**
 * The key with which a bucket encrypts by default; undefined if it has none that needs a permission.
 *
 * @param {string} bucket
 * @returns {Promise<{arn: string, bucketKey: boolean} | undefined>}
 */
async function defaultKey(bucket) {
  const settings = await s3Xml({bucket, query: {encryption: ''}}).catch((error) =>
    error instanceof ServiceError && error.status === 404 ? undefined : Promise.reject(error),
  );
  const KeyId = text(settings, 'Rule/ApplyServerSideEncryptionByDefault/KMSMasterKeyID');
  if (!KeyId || KeyId.endsWith('alias/aws/s3')) {
    return undefined;
  }
  // The bucket may name its key by an alias, but policies name it by its ARN.
  const {Arn, KeyManager} = (await kms('DescribeKey', {KeyId})).KeyMetadata;
  const bucketKey = isDirectory(bucket) || text(settings, 'Rule/BucketKeyEnabled') === 'true';
  return KeyManager === 'AWS' ? undefined : {arn: Arn, bucketKey};
}
