/** The operator's API for accounts. */

import {iam, iamList} from './iam.js';
import {all, first, text} from './xml.js';

/** @typedef {{bytes?: number, objects?: number}} Amount */
/** @typedef {{requests?: number, bytes?: number}} Limit for each second */

/**
 * @typedef {object} Account
 * @property {string} id
 * @property {string} name empty unless it was created through the API
 * @property {boolean} active
 * @property {string} origin `Operator`, `Configuration` or `API`
 * @property {string} created
 * @property {string} rootKeyId
 * @property {Amount} quota
 * @property {Amount} use without members while it is unknown
 * @property {Limit} limit
 * @property {{user: string, limit: Limit}[]} userLimits
 */

/** @param {Element | undefined} parent @param {string} path */
function optionalNumber(parent, path) {
  const found = text(parent, path);
  return found === '' ? undefined : Number(found);
}

/** @param {Element | undefined} of @returns {Amount} */
function amount(of) {
  return {bytes: optionalNumber(of, 'Bytes'), objects: optionalNumber(of, 'Objects')};
}

/** @param {Element | undefined} of @returns {Limit} */
function limit(of) {
  return {requests: optionalNumber(of, 'RequestsPerSecond'), bytes: optionalNumber(of, 'BytesPerSecond')};
}

/** @param {Element | undefined} of @returns {Account} */
function account(of) {
  return {
    id: text(of, 'AccountId'),
    name: text(of, 'AccountName'),
    active: text(of, 'Status') === 'Active',
    origin: text(of, 'Origin'),
    created: text(of, 'CreateDate'),
    rootKeyId: text(of, 'RootAccessKeyId'),
    quota: amount(first(of, 'Quota')),
    use: amount(first(of, 'Use')),
    limit: limit(first(of, 'Limit')),
    userLimits: all(first(of, 'UserLimits'), 'member').map((one) => ({
      user: text(one, 'UserName'),
      limit: limit(one),
    })),
  };
}

export async function listAccounts() {
  return (await iamList('ListAccounts', 'Accounts', {MaxItems: 1000})).map(account);
}

/** @param {string} AccountId */
export async function getAccount(AccountId) {
  return account(first(await iam('GetAccount', {AccountId}), 'Account'));
}

/** Whether the signed-in user may see the accounts. */
export function mayListAccounts() {
  return iam('ListAccounts', {MaxItems: 1}).then(
    () => true,
    () => false,
  );
}
