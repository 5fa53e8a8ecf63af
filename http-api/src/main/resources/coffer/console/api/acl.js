/** Access control lists of buckets and objects. */

import {NAMESPACE} from './s3.js';
import {all, first, text, xml} from './xml.js';

/** @typedef {{grantee: string, permissions: string[]}} Grant `grantee` is a canonical user ID or a group's URI */
/** @typedef {{owner: string, grants: Grant[]}} Acl with one grant for each grantee */

const GROUPS = 'http://acs.amazonaws.com/groups/';
export const EVERYONE = `${GROUPS}global/AllUsers`;
export const AUTHENTICATED = `${GROUPS}global/AuthenticatedUsers`;
export const LOG_DELIVERY = `${GROUPS}s3/LogDelivery`;

/** @param {Element | undefined} root an `AccessControlPolicy` @returns {Acl} */
export function aclOf(root) {
  /** @type {Map<string, string[]>} */
  const granted = new Map();
  for (const grant of all(first(root, 'AccessControlList'), 'Grant')) {
    const grantee = text(grant, 'Grantee/ID') || text(grant, 'Grantee/URI');
    granted.set(grantee, [...(granted.get(grantee) ?? []), text(grant, 'Permission')]);
  }
  return {
    owner: text(root, 'Owner/ID'),
    grants: [...granted].map(([grantee, permissions]) => ({grantee, permissions})),
  };
}

/** @param {Acl} acl */
export function aclXml({owner, grants}) {
  const account = (/** @type {string} */ id) => ({ID: id, DisplayName: id});
  const typed = (/** @type {string} */ type) =>
    `Grantee xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:type="${type}"`;
  return xml(`AccessControlPolicy ${NAMESPACE}`, {
    Owner: account(owner),
    AccessControlList: {
      Grant: grants.flatMap(({grantee, permissions}) =>
        permissions.map((Permission) =>
          grantee.startsWith(GROUPS)
            ? {[typed('Group')]: {URI: grantee}, Permission}
            : {[typed('CanonicalUser')]: account(grantee.trim()), Permission},
        ),
      ),
    },
  });
}

/** The grants that count as public: those to everyone, and to all who have credentials. @param {Acl} acl */
export function publicGrants({grants}) {
  return grants.filter(
    ({grantee, permissions}) => permissions.length > 0 && (grantee === EVERYONE || grantee === AUTHENTICATED),
  );
}
