/** The state of the cluster and the metrics of this node. On the node's own machine they may need no signature. */

import {adminStatus, allowedActions, TIMEOUT_MILLIS} from './admin.js';
import {perform, ServiceError, unreachable} from './request.js';
import {session} from './session.js';

/**
 * A node, as `/-/status` answers.
 *
 * @typedef {object} Node
 * @property {string} id
 * @property {string} zone
 * @property {string} url
 * @property {boolean} alive
 * @property {boolean} slow alive, but late with its report
 * @property {{cause: string, waiting: number, refused: number} | null} [overload]
 * @property {string} state ACTIVE, JOINING or LEAVING
 * @property {number} missingRuns copies that it lacks; all of them while it is down
 * @property {number} healedRuns copies that it has fetched since its start
 * @property {number} unmovedRuns copies to move away while it leaves
 * @property {number} scrubbedAt in milliseconds; 0 for never
 * @property {number} clockAheadSeconds
 * @property {boolean} expiryPaused
 * @property {boolean} sealLost
 * @property {{freeBytes: number, bytes: number}} disk
 * @property {Activity[]} activities
 * @property {Drive[]} drives the data folder first
 */

/**
 * A drive of a node.
 *
 * @typedef {object} Drive
 * @property {string} id
 * @property {string} name its folder, or `data` for the data folder
 * @property {string} state such as serving or missing
 * @property {boolean} outOfService
 * @property {boolean} leaving whether it is, or has been, drained
 * @property {number} bytes
 * @property {number} freeBytes
 * @property {number} storedBytes
 * @property {number} errors since the node started
 * @property {string | null} [fileSystem] the same text for drives that share one
 */

/**
 * Background work that is under way on a node; what is not known is null.
 *
 * @typedef {object} Activity
 * @property {string} work such as repair or scrub
 * @property {number | null} percent
 * @property {number | null} secondsLeft
 * @property {number | null} bytesPerSecond
 * @property {number | null} blobsDone
 */

/** @typedef {{name: string, leader: string, applied: number, voters: string[], listeners: string[]}} Group */
/** @typedef {{name: string, severity: string, count: number, summary: string, next: string}} Condition */
/** @typedef {{zones: number, nodes: number, drives: number}} Tolerance */
/** @typedef {{now: Tolerance | null, target: Tolerance, limit: string | null, scopes: ScopeMargin[]}} CanFail */
/** @typedef {{scope: string, inUse: boolean, now: Tolerance | null, limit: string | null, freeBytes: number | null, vital: {nodes: Record<string, string>}}} ScopeMargin */
/** @typedef {{scope: string, code: string | null, copies: number}} Placed */
/** @typedef {{scopes: Placed[], maintenance: {node: string | null, until: number}[], absent: {node: string, out: boolean}[]}} Layout */
/** @typedef {{target: string, events: number, bytes: number, oldestSeconds: number, dropped: number, refusesWrites: boolean}} Backlog */

/**
 * The answer of `/-/status`.
 *
 * @typedef {object} Status
 * @property {string} cluster
 * @property {boolean} healthy
 * @property {number} underReplicated blobs that lack a copy
 * @property {Node[]} nodes
 * @property {Group[]} groups
 * @property {Condition[]} conditions the worst first
 * @property {{degraded: number | null, unavailable: number | null, lost: number | null}} blobs null while unknown
 * @property {Backlog[]} backlogs
 * @property {CanFail} canFail
 * @property {{id: string, millis: number}} [lastBackup]
 * @property {Layout | null} [layout]
 */

/** Prefers the page to the admin API, whose calls are audited, but a proxy may block it. @returns {Promise<Status>} */
export async function clusterStatus() {
  try {
    return await (await answer('/-/status')).json();
  } catch (error) {
    if (isClosed(error) && (await allowedActions()).has('GetStatus')) {
      return adminStatus();
    }
    throw error;
  }
}

/** The zones of which no node answers. @param {Status} status */
export function lostZones({nodes}) {
  const alive = new Set(nodes.filter((node) => node.alive).map(({zone}) => zone));
  return [...new Set(nodes.map(({zone}) => zone))].filter((zone) => !alive.has(zone)).sort();
}

/** Whether a failure says that the node, or a proxy, keeps a page from this user. @param {unknown} error */
export function isClosed(error) {
  return error instanceof ServiceError && [401, 403, 404].includes(error.status);
}

/** The pages that were refused without a signature. @type {Set<string>} */
const GUARDED = new Set();

/** Reads a page, with a signature once that has turned out to be needed. Fails with ServiceError. @param {string} path */
export async function answer(path) {
  if (!GUARDED.has(path)) {
    try {
      return await unsigned(path);
    } catch (error) {
      if (!isClosed(error)) {
        throw error;
      }
      GUARDED.add(path);
    }
  }
  return session.authorize((credentials) =>
    perform({service: 'coffer', path, signal: AbortSignal.timeout(TIMEOUT_MILLIS)}, credentials),
  );
}

/** @param {string} path */
async function unsigned(path) {
  const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
  const response = await fetch(path, {cache: 'no-store', signal}).catch(() => Promise.reject(unreachable()));
  if (!response.ok) {
    const {status} = response;
    throw new ServiceError(`HTTP ${status}`, `The node answers ${path} with HTTP ${status}.`, status, '');
  }
  return response;
}

/** Fails with ServiceError unless the node serves requests. Anybody may ask. */
export async function readiness() {
  await unsigned('/-/ready').catch((error) => {
    throw error.status === 503 ? new ServiceError('NotReady', 'The node is not ready for requests.', 503, '') : error;
  });
}

/** Whether a disk of the node has both data and the root key or the root credentials. Fails with ServiceError. */
export async function isRootKeyBesideData() {
  const metrics = await (await answer('/-/metrics')).text();
  return /^coffer_health_condition\{[^}]*condition="SECRETS_ON_DRIVE"[^}]*\} [1-9]/m.test(metrics);
}

/**
 * Requests that were answered since the node started.
 *
 * @typedef {object} Requests
 * @property {number} at in seconds
 * @property {number} all
 * @property {number} failed with a status of 500 or more
 * @property {Map<number, number>} within how many took at most so many seconds
 */

/** @returns {Promise<Requests>} */
export async function requests() {
  const text = await (await answer('/-/metrics')).text();
  /** @type {Requests} */
  const found = {at: Date.now() / 1000, all: 0, failed: 0, within: new Map()};
  for (const line of text.split('\n')) {
    const [name, value] = [line.slice(0, line.lastIndexOf(' ')), Number(line.slice(line.lastIndexOf(' ')))];
    if (name.startsWith('coffer_requests_total{')) {
      found.all += value;
      found.failed += /status="5/.test(name) ? value : 0;
    } else if (name.startsWith('coffer_request_seconds_bucket{')) {
      const limit = Number((/le="([^"]+)"/.exec(name)?.[1] ?? '').replace('+Inf', 'Infinity'));
      found.within.set(limit, (found.within.get(limit) ?? 0) + value);
    }
  }
  return found;
}

/**
 * The time in seconds within which a share of the requests between two moments was answered;
 * undefined if there were none.
 *
 * @param {Requests} before
 * @param {Requests} after
 * @param {number} share such as 0.5 for the median
 */
export function quantile(before, after, share) {
  const limits = [...after.within.keys()].sort((one, other) => one - other);
  const counts = limits.map((limit) => (after.within.get(limit) ?? 0) - (before.within.get(limit) ?? 0));
  const wanted = (counts.at(-1) ?? 0) * share;
  if (wanted === 0) {
    return undefined;
  }
  const at = counts.findIndex((count) => count >= wanted);
  const [from, below] = at === 0 ? [0, 0] : [limits[at - 1], counts[at - 1]];
  // Within a bucket the times are taken as spread evenly; the last has no end.
  return limits[at] === Infinity ? from : from + ((limits[at] - from) * (wanted - below)) / (counts[at] - below);
}
