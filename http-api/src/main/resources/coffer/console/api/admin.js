/** The admin API, for the operator's account. */

import {perform, ServiceError} from './request.js';
import {session} from './session.js';

/** A node that takes longer to answer a question counts as silent. */
export const TIMEOUT_MILLIS = 10_000;

/**
 * The calls of one kind to a drive or a peer.
 *
 * @typedef {{name: string, work: string, calls: number, meanMs: number, longestMs: number, slow: boolean}} CallTimes
 */

/** @typedef {{seconds: number, nodes: {node: string, drives: CallTimes[], peers: CallTimes[], error?: string}[]}} Latency */

/**
 * Calls an operation. Fails with ServiceError.
 *
 * @param {string} path below the API's root
 * @param {{input?: Record<string, unknown>, query?: Record<string, string>, node?: string}} [options] with `input` it
 *     is a POST; `node` is the id of the node that is to answer
 * @returns {Promise<any>} its JSON
 */
async function admin(path, {input, query, node} = {}) {
  /** @type {import('./request.js').Call} */
  const call = {
    service: 'coffer',
    path: `/-/admin/v1/${path}`,
    query: {...query, node: node === 'self' ? undefined : node},
    ...(input && {method: 'POST', headers: {'content-type': 'application/json'}, body: JSON.stringify(input)}),
  };
  // A change is waited for: whoever gives up does not know whether it was made.
  const signal = () => (input ? undefined : AbortSignal.timeout(TIMEOUT_MILLIS));
  const response = await session.authorize((credentials) => perform({...call, signal: signal()}, credentials));
  return response.json();
}

/** @type {WeakMap<object, Promise<Set<string>>>} */
const ALLOWED = new WeakMap();

/** The names of the operations that the user may call, as of the first question. @returns {Promise<Set<string>>} */
export function allowedActions() {
  const user = session.user ?? {};
  const known =
    ALLOWED.get(user) ??
    admin('permissions').then(
      (/** @type {{allowed: string[]}} */ {allowed}) => new Set(allowed.map((action) => action.replace('coffer:', ''))),
      (error) => {
        ALLOWED.delete(user);
        throw error;
      },
    );
  ALLOWED.set(user, known);
  return known;
}

/** @returns {Promise<import('./status.js').Status>} */
export function adminStatus() {
  return admin('status');
}

/** @typedef {{event: string, message: string, count: number, bytes: number}} RekeyEvent */

/** @param {string} keyId @returns {Promise<{stage: string | null, startedMillis: number, changedMillis: number}>} */
export function keyRetirement(keyId) {
  return admin('keys/retirement', {query: {keyId}});
}

/**
 * Retires a key, and yields the lines of the answer as they arrive. The node stops when `signal` aborts.
 *
 * @param {{keyId: string, to?: string, dryRun: boolean}} input
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<RekeyEvent>}
 */
export async function* retireKey(input, signal) {
  /** @type {import('./request.js').Call} */
  const call = {
    service: 'coffer',
    path: '/-/admin/v1/keys/retire',
    method: 'POST',
    headers: {'content-type': 'application/json'},
    body: JSON.stringify(input),
    signal,
  };
  const response = await session.authorize((credentials) => perform(call, credentials));
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let unfinished = '';
  for (let read = await reader?.read(); read && !read.done; read = await reader?.read()) {
    const lines = (unfinished + read.value).split('\n');
    unfinished = lines.pop() ?? '';
    for (const line of lines.filter(Boolean).map((json) => JSON.parse(json))) {
      if (line.streamError) {
        throw new Error(line.streamError.message);
      }
      yield line;
    }
  }
}

/** @returns {Promise<Latency>} */
export function latency() {
  return admin('latency');
}

/**
 * @param {'add' | 'drain' | 'replace' | 'remove'} change
 * @param {string} node
 * @param {{drive?: string, folder?: string, force?: boolean}} input
 */
export async function changeDrive(change, node, input) {
  await admin(`drives/${change}`, {node, input});
}

/** Whether a change was refused that `force` would make. @param {unknown} error */
export function isForceable(error) {
  return error instanceof ServiceError && error.code === 'ForceRequired';
}

/** The path of a drive, which the status hides for the data folder. @param {string} node @param {string} id */
export async function folderOf(node, id) {
  /** @type {{drives: {id: string, folder: string}[]}} */
  const {drives} = await admin('drives', {node});
  const found = drives.find((drive) => drive.id === id);
  if (!found) {
    throw new Error('The drive has been removed in the meantime.');
  }
  return found.folder;
}

/** Why a node must not stop now, as clauses. @param {string} name its id @returns {Promise<string[]>} */
export async function objectionsToStopping(name) {
  return (await admin('ok-to-stop', {query: {kind: 'node', name}})).objections;
}

/** @param {string} node @param {number} seconds */
export async function startMaintenance(node, seconds) {
  await admin('maintenance/start', {input: {node, seconds}});
}

/** @param {string | undefined} node undefined for all */
export async function endMaintenance(node) {
  await admin('maintenance/end', {input: node ? {node} : {all: true}});
}
