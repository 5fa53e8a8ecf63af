/** The policy of a bucket, as data. */

import {HIDDEN, ifAny} from './optional.js';
import {s3} from './s3.js';

/** @typedef {{Statement?: any}} Policy */

/** @param {string} bucket @returns {Promise<Policy | undefined | 'hidden'>} */
export async function readPolicy(bucket) {
  const response = await ifAny(s3({bucket, query: {policy: ''}}));
  return response === HIDDEN ? HIDDEN : response?.json();
}

/** The values of an element of a policy, which may be absent, single or a list. @param {any} element @returns {any[]} */
export function listOf(element) {
  return [element ?? []].flat();
}

/** The statements that allow something. @param {Policy | undefined} policy */
export function allowing(policy) {
  return listOf(policy?.Statement).filter(({Effect}) => Effect === 'Allow');
}

/** Whether a statement names everyone. @param {any} statement */
export function isForEveryone({Principal}) {
  return Principal === '*' || listOf(Principal?.AWS).includes('*');
}
