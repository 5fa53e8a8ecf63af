/** Jobs in words. */

import {html} from 'lit';

/** @type {Record<string, string>} */
const OPERATIONS = {
  S3PutObjectCopy: 'Copy',
  S3UpdateObjectEncryption: 'Re-encrypt',
  LambdaInvoke: 'Re-encrypt data',
  S3PutObjectTagging: 'Replace tags',
  S3DeleteObjectTagging: 'Delete tags',
  S3PutObjectRetention: 'Set retention',
  S3PutObjectLegalHold: 'Set legal hold',
  S3ComputeObjectChecksum: 'Compute checksums',
};

/** @param {string} operation */
export function operationName(operation) {
  return OPERATIONS[operation] ?? operation;
}

/** @param {string} status */
export function statusName(status) {
  return status === 'Suspended' ? 'Awaiting confirmation' : status;
}

/** A job is complete also if its tasks have failed. @param {{status: string, failed: number}} job */
export function statusBadge({status, failed}) {
  if (status === 'Complete') {
    return failed > 0
      ? html`<span class="badge warning">Complete with failures</span>`
      : html`<span class="badge good">Complete</span>`;
  }
  const style = {Suspended: 'warning', Failing: 'danger', Failed: 'danger'}[status] ?? '';
  return html`<span class="badge ${style}">${statusName(status)}</span>`;
}
