/** The state of a cluster in words. */

import {bytes, counted, dateTime, duration} from '../../ui/format.js';

/** @typedef {import('../../api/status.js').Status} Status */
/** @typedef {import('../../api/status.js').Node} Node */
/** @typedef {import('../../api/status.js').Condition} Condition */
/** @typedef {import('../../api/status.js').Activity} Activity */

/** @type {Record<string, string>} */
const WORK = {
  repair: 'Repairing',
  move: 'Moving data',
  'index-copy': 'Fetching the index',
  'catalogue-build': 'Building the blob catalogue',
  'list-build': 'Building the blob list',
  'row-encryption': 'Encrypting the index',
  'checksum-sealing': 'Sealing checksums',
  'plaintext-erasure': 'Erasing the unencrypted index',
  scrub: 'Scrubbing data',
  'index-scrub': 'Scrubbing the index',
};

/** @param {Node} node */
export function nameOf({id, url, zone}) {
  const host = url.replace(/^https?:\/\//, '');
  return host || (id === 'self' ? 'this node' : `${zone}/${id.slice(0, 8)}`);
}

/** @param {Status} status @param {string} id */
export function nodeName({nodes}, id) {
  const node = nodes.find((one) => one.id === id);
  return node ? nameOf(node) : id.slice(0, 8);
}

/** @param {string} name of a drive in the status */
export function driveName(name) {
  return name === 'data' ? 'Data folder' : name;
}

/** A Raft group as people call it: `region`, or that of a zone. @param {string} name */
export function groupTitle(name) {
  return name === 'region' ? 'Region' : name.replace(/^zone\//, '');
}

/** The conditions of the store, with nodes named as on this page. @param {Status} status @returns {Condition[]} */
export function conditionsOf({conditions, nodes}) {
  const renamed = (/** @type {string} */ sentence) =>
    nodes.reduce((text, node) => {
      const place = `${node.zone}/${node.id.slice(0, 8)}`;
      // A standalone node need not be named after each of its drives.
      return (node.id === 'self' ? text.replaceAll(` on ${place}`, '') : text).replaceAll(place, () => nameOf(node));
    }, sentence);
  return conditions.map((condition) => ({...condition, summary: renamed(condition.summary), next: renamed(condition.next)}));
}

/** @param {Node} node */
export function stateOf({alive, slow, state}) {
  /** @type {[string, string]} */
  const down = ['Unreachable', 'danger'];
  /** @type {Record<string, [string, string]>} */
  const states = {
    ACTIVE: ['Up', 'good'],
    JOINING: ['Joining', 'warning'],
    LEAVING: ['Leaving', 'warning'],
  };
  /** @type {[string, string]} */
  const late = ['Slow', 'warning'];
  if (!alive) {
    return down;
  }
  return slow ? late : (states[state] ?? [state, '']);
}

/** @param {Node} node */
export function overloadOf({overload}) {
  return overload ? `Overloaded: limited by ${overload.cause}, ${counted(overload.waiting, 'request')} waiting` : '';
}

/** @param {Node} node */
export function lastCheck({scrubbedAt}) {
  return scrubbedAt > 0 ? `Last scrub ${dateTime(scrubbedAt)}` : '';
}

/** What background work does, and how far it is. @param {Activity} activity */
export function activityText({work, percent, secondsLeft, bytesPerSecond, blobsDone}) {
  const facts = [
    percent === null ? '' : `${percent} %`,
    blobsDone === null ? '' : `${counted(blobsDone, 'blob')} done`,
    bytesPerSecond === null ? '' : `${bytes(bytesPerSecond)}/s`,
    secondsLeft === null ? '' : `about ${duration(secondsLeft)} left`,
  ];
  return {title: WORK[work] ?? work, facts: facts.filter(Boolean).join(', ')};
}
