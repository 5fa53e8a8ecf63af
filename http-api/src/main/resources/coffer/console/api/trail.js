/** The audit log, by the API of CloudTrail. */

import {session} from './session.js';

/**
 * An event of the audit log.
 *
 * @typedef {object} Event
 * @property {string} id
 * @property {Date} time
 * @property {string} name such as `CreateBucket`
 * @property {string} source such as `s3`
 * @property {string} who
 * @property {string[]} about names or ARNs
 * @property {string} error its code; empty for success
 * @property {any} record the whole record
 */

/**
 * Looks for events, newest first.
 *
 * @param {Record<string, string>} attributes by their names in the API; an event has all of them
 * @param {{start?: Date, end?: Date, token?: string, partial?: boolean}} [options] `partial` leaves out nodes that do not
 *   answer, in place of failing
 * @returns {Promise<{events: Event[], token?: string}>}
 */
export async function lookupEvents(attributes, {start, end, token, partial} = {}) {
  const response = await session.send({
    service: 'cloudtrail',
    method: 'POST',
    headers: {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': 'com.amazonaws.cloudtrail.v20131101.CloudTrail_20131101.LookupEvents',
      ...(partial ? {'x-coffer-partial-listing': 'true'} : {}),
    },
    body: JSON.stringify({
      LookupAttributes: Object.entries(attributes).map(([AttributeKey, AttributeValue]) => ({
        AttributeKey,
        AttributeValue,
      })),
      StartTime: start && Math.floor(start.getTime() / 1000),
      EndTime: end && Math.floor(end.getTime() / 1000),
      NextToken: token,
    }),
  });
  const page = await response.json();
  return {events: page.Events.map(eventOf), token: page.NextToken};
}

/** @param {any} found @returns {Event} */
function eventOf(found) {
  const record = JSON.parse(found.CloudTrailEvent);
  const {type, accountId, invokedBy} = record.userIdentity ?? {};
  const stranger = /^\d{12}$/.test(accountId) ? `account ${accountId}` : 'anonymous';
  return {
    id: found.EventId,
    time: new Date(found.EventTime * 1000),
    name: found.EventName,
    source: found.EventSource.replace(/\.amazonaws\.com$/, ''),
    who: found.Username ?? (type === 'AWSAccount' ? stranger : invokedBy ? 'Coffer' : ''),
    about: found.Resources.map((/** @type {any} */ one) => one.ResourceName),
    error: record.errorCode ?? '',
    record,
  };
}
