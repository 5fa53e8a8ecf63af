/** Who may do what in a bucket: its policy, the public access block, ACLs, and CORS. */

import {html, nothing} from 'lit';
import {arnOf, isDirectory} from '../../api/s3.js';
import {session} from '../../api/session.js';
import {POLICY} from '../../ui/config-panel.js';
import {View} from '../../ui/view.js';
import './acl.js';
import './config.js';
import {corsKind} from './cors.js';
import {OWNERSHIP} from './ownership.js';
import './policy-check.js';
import {PUBLIC_ACCESS} from './public-access.js';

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
  reloadAcl() {
    void (/** @type {import('../../ui/config-panel.js').ConfigPanel} */ (this.querySelector('acl-panel')).load());
  }

  render() {
    const bucket = this.route.parts[1];
    return html`<bucket-config .bucket=${bucket} .kind=${policyKind(bucket)}></bucket-config>
      ${isDirectory(bucket)
        ? html`<p class="notice">
            <span>Directory buckets are never public: requests without credentials are always refused.</span>
          </p>`
        : html`<bucket-config .bucket=${bucket} .kind=${PUBLIC_ACCESS} @saved=${this.reloadAcl}></bucket-config>
            <bucket-config .bucket=${bucket} .kind=${OWNERSHIP} @saved=${this.reloadAcl}></bucket-config>
            <acl-panel .place=${{bucket}}></acl-panel>
            <bucket-config .bucket=${bucket} .kind=${corsKind()}></bucket-config>`}`;
  }
}
customElements.define('bucket-permissions', BucketPermissions);
