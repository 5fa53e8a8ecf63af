/** Who may do what in a bucket: its policy, the public access block, and CORS. */

import {html, nothing} from 'lit';
import {arnOf, isDirectory} from '../../api/s3.js';
import {session} from '../../api/session.js';
import {parseXml, text, xml} from '../../api/xml.js';
import {POLICY} from '../../ui/config-panel.js';
import {View} from '../../ui/view.js';
import './config.js';
import {corsKind} from './cors.js';
import './policy-check.js';

const BLOCKS = {
  BlockPublicAcls: 'Block new public ACLs',
  IgnorePublicAcls: 'Ignore existing public ACLs',
  BlockPublicPolicy: 'Block new public bucket policies',
  RestrictPublicBuckets: 'Restrict access if the bucket policy is public',
};

/** @type {import('./config.js').Kind} */
const PUBLIC_ACCESS = {
  title: 'Block public access',
  query: 'publicAccessBlock',
  about: 'Blocks anonymous access, even if a policy or an ACL allows it.',
  read: (stored) => {
    const root = stored ? parseXml(stored) : undefined;
    return Object.fromEntries(Object.keys(BLOCKS).map((name) => [name, text(root, name) === 'true']));
  },
  write: (model) =>
    xml(
      'PublicAccessBlockConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"',
      Object.fromEntries(Object.keys(BLOCKS).map((name) => [name, model[name]])),
    ),
  summary: (model) => {
    const on = Object.keys(BLOCKS).filter((name) => model[name]).length;
    return on === Object.keys(BLOCKS).length
      ? html`<p><span class="badge good">On</span> All public access is blocked.</p>`
      : html`<p>
          <span class="badge warning">${on === 0 ? 'Off' : 'Partly on'}</span> A policy or an ACL can make
          objects public.
        </p>`;
  },
  form: (model, refresh) =>
    html`<fieldset>
      <legend>Block public access</legend>
      ${Object.entries(BLOCKS).map(
        ([name, label]) =>
          html`<label class="check">
            <input
              type="checkbox"
              .checked=${model[name]}
              @change=${() => {
                model[name] = !model[name];
                refresh();
              }}
            />
            ${label}
          </label>`,
      )}
    </fieldset>`,
};

/** @param {string} bucket @returns {import('./config.js').Kind} */
function policyKind(bucket) {
  const arn = arnOf(bucket);
  const directory = isDirectory(bucket);
  const example = {
    Version: '2012-10-17',
    Statement: [
      {
        Sid: 'ReadersOfReports',
        Effect: 'Allow',
        Principal: {AWS: `arn:aws:iam::${session.user?.account}:root`},
        Action: directory ? 's3express:CreateSession' : 's3:GetObject',
        Resource: directory ? arn : `${arn}/reports/*`,
      },
    ],
  };
  return {
    title: 'Bucket policy',
    query: 'policy',
    ...POLICY,
    about: html`Allows or denies actions in this bucket, in addition to the policies of users and roles. Its
      resources are <span class="verbatim">${arn}</span>${directory
        ? nothing
        : html` and <span class="verbatim">${arn}/*</span>`}.`,
    example: JSON.stringify(example, null, 2),
    checker: (policy) => html`<policy-check .policy=${policy} .bucket=${bucket}></policy-check>`,
  };
}

class BucketPermissions extends View {
  render() {
    const bucket = this.route.parts[1];
    return html`<bucket-config .bucket=${bucket} .kind=${policyKind(bucket)}></bucket-config>
      ${isDirectory(bucket)
        ? html`<p class="notice">
            <span>Directory buckets are never public: requests without credentials are always refused.</span>
          </p>`
        : html`<bucket-config .bucket=${bucket} .kind=${PUBLIC_ACCESS}></bucket-config>
            <bucket-config .bucket=${bucket} .kind=${corsKind()}></bucket-config>`}`;
  }
}
customElements.define('bucket-permissions', BucketPermissions);
