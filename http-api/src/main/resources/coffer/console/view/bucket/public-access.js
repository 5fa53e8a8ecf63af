/** The public access block of a bucket or an access point. */

import {html} from 'lit';
import {NAMESPACE} from '../../api/s3.js';
import {parseXml, text, xml} from '../../api/xml.js';
import {fieldsOf} from '../../ui/fields.js';

/** @typedef {Record<string, boolean>} Block by the names in the API */

const BLOCKS = {
  BlockPublicAcls: 'Block new public ACLs',
  IgnorePublicAcls: 'Ignore existing public ACLs',
  BlockPublicPolicy: 'Block new public policies',
  RestrictPublicBuckets: 'Restrict access if the policy is public',
};

/** @param {(name: string) => boolean} isOn @returns {Block} */
export function blockOf(isOn) {
  return Object.fromEntries(Object.keys(BLOCKS).map((name) => [name, isOn(name)]));
}

/** @param {Block} block */
export function blockSummary(block) {
  const on = Object.values(block).filter(Boolean).length;
  return on === Object.keys(BLOCKS).length
    ? html`<p><span class="badge good">On</span> All public access is blocked.</p>`
    : html`<p>
        <span class="badge warning">${on === 0 ? 'Off' : 'Partly on'}</span> A policy or an ACL can make objects public.
        ${on > 0 ? `In force: ${Object.entries(BLOCKS).filter(([name]) => block[name]).map(([, label]) => label).join('; ')}.` : ''}
      </p>`;
}

/** @param {Block} block @param {() => void} refresh */
export function blockFields(block, refresh) {
  const {check} = fieldsOf(block, refresh);
  return html`<fieldset>
    <legend>Block public access</legend>
    ${Object.entries(BLOCKS).map(([name, label]) => check(name, label))}
  </fieldset>`;
}

/** @type {import('./config.js').Kind} */
export const PUBLIC_ACCESS = {
  title: 'Block public access',
  query: 'publicAccessBlock',
  about: 'Blocks anonymous access, even if a policy or an ACL allows it.',
  read: (stored) => {
    const root = stored ? parseXml(stored) : undefined;
    return blockOf((name) => text(root, name) === 'true');
  },
  write: (block) => xml(`PublicAccessBlockConfiguration ${NAMESPACE}`, block),
  summary: blockSummary,
  form: blockFields,
};
