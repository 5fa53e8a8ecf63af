/** Failures as people read them: what the service said, and what to do. */

import {html, nothing} from 'lit';
import {ServiceError} from '../api/request.js';
import {icon} from './icons.js';

/** @type {Record<string, string>} */
const ADVICE = {
  AccessDenied: 'Your policies do not allow this. Ask an administrator for access.',
  BucketAlreadyOwnedByYou: 'Choose another name, or use your existing bucket.',
  BucketAlreadyExists: 'Choose another name.',
  BucketNotEmpty: 'Delete all objects, versions and incomplete uploads first.',
  InvalidAccessKeyId: 'Check the access key ID, and whether the key was deactivated or deleted.',
  InvalidClientTokenId: 'Check the access key ID, and whether the key was deactivated or deleted.',
  InvalidBucketName:
    'Use 3 to 63 lower-case letters, digits and hyphens, and begin and end with a letter or digit.',
  InvalidTag: 'Tags may have letters, digits, spaces and the characters + - = . _ : / @.',
  MalformedPolicy: 'Fix the policy and save it again.',
  MalformedPolicyDocument: 'Fix the policy and save it again.',
  NoAnswer: 'Check that it is running and reachable, then try again.',
  NoSignOnAccess: 'Ask an administrator for access, or sign in as somebody else.',
  NoSuchBucket: 'It may have been deleted in the meantime.',
  NoSuchKey: 'It may have been deleted or renamed in the meantime.',
  NotFound: 'It may have been deleted or renamed in the meantime.',
  SignatureDoesNotMatch:
    'Check the secret access key. If the node is behind a proxy, the proxy must forward the Host header.',
  ServiceUnavailable: 'Try again in a moment. The Cluster page shows whether nodes or drives are down.',
  SlowDown: 'Try again in a moment.',
};

/** @type {[string, string][]} Refusals that have the code of those by policies, by a part of their message. */
const CAUSES = [
  ['protected by object lock', 'A retention or a legal hold protects this version. Its page shows which.'],
  ['setting in S3 Block Public Access', 'If this is meant to be public, turn that setting off under “Block public access”.'],
];

/** @param {unknown} error */
export function adviceFor(error) {
  if (!(error instanceof ServiceError)) {
    return '';
  }
  const cause = CAUSES.find(([part]) => error.message.includes(part));
  return cause?.[1] ?? ADVICE[error.code.replace(/Exception$/, '')] ?? '';
}

/** @param {unknown} error */
export function messageOf(error) {
  return error instanceof Error ? error.message || error.name : String(error);
}

/**
 * A box with an error; nothing if there is none.
 *
 * @param {unknown} error
 * @param {() => void} [retry] adds a button
 */
export function errorBox(error, retry) {
  if (!error) {
    return nothing;
  }
  const advice = adviceFor(error);
  return html`<div class="notice error" role="alert">
    ${icon('warning')}
    <div>
      <p><strong>${messageOf(error)}</strong></p>
      ${advice ? html`<p>${advice}</p>` : nothing}
      ${error instanceof ServiceError && error.requestId
        ? html`<p class="faint">${error.code} · request ${error.requestId}</p>`
        : nothing}
    </div>
    ${retry ? html`<button type="button" @click=${retry}>Try again</button>` : nothing}
  </div>`;
}
