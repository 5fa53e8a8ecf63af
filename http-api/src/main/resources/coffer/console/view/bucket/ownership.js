/** Object Ownership, which turns the ACLs of a bucket on and off. */

import {html} from 'lit';
import {NAMESPACE} from '../../api/s3.js';
import {parseXml, text, xml} from '../../api/xml.js';
import {fieldsOf} from '../../ui/fields.js';

const ENFORCED = 'BucketOwnerEnforced';

/** @type {import('../../ui/fields.js').Choice[]} */
const CHOICES = [
  [ENFORCED, 'Bucket owner enforced', 'ACLs are disabled: policies alone decide, and the bucket owner owns all objects.'],
  [
    'BucketOwnerPreferred',
    'Bucket owner preferred',
    'ACLs are enabled. The bucket owner owns objects that are written with the ACL bucket-owner-full-control.',
  ],
  ['ObjectWriter', 'Object writer', 'ACLs are enabled. The account that writes an object owns it.'],
];

/** @type {import('./config.js').Kind} */
export const OWNERSHIP = {
  title: 'Object Ownership',
  query: 'ownershipControls',
  about: 'Decides who owns new objects, and whether ACLs count. Leave ACLs disabled unless a program needs them.',
  read: (stored) => ({ownership: stored ? text(parseXml(stored), 'Rule/ObjectOwnership') : 'ObjectWriter'}),
  write: ({ownership}) => xml(`OwnershipControls ${NAMESPACE}`, {Rule: {ObjectOwnership: ownership}}),
  summary: ({ownership}) => {
    const [, label, meaning] = CHOICES.find(([value]) => value === ownership) ?? [];
    return html`<p><strong>${label}.</strong> ${meaning}</p>`;
  },
  form: (model, refresh) => fieldsOf(model, refresh).radios('ownership', 'Owner of new objects', CHOICES),
  warning: (before, after) =>
    before.ownership === ENFORCED && after.ownership !== ENFORCED
      ? {
          title: 'Enable ACLs',
          action: 'Enable ACLs',
          text: 'ACLs can then grant access that no policy shows. Those that objects had before ACLs were disabled count again.',
        }
      : undefined,
};
