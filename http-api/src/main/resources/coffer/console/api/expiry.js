/** When a lifecycle rule will delete an object. */

import {HIDDEN, ifAny} from './optional.js';
import {isDirectory, s3Xml} from './s3.js';
import {all, first, text} from './xml.js';

/** @typedef {{date: Date, rule: string}} Expiry */

const DAY_MILLIS = 86_400_000;

/**
 * Undefined if no rule applies, or if the user may not know.
 *
 * @param {import('./objects.js').Place} place
 * @param {Headers} head the object's
 * @returns {Promise<Expiry | undefined>}
 */
export async function expiryOf({bucket, key}, head) {
  const [, date, rule] = /expiry-date="([^"]+)", rule-id="([^"]*)"/.exec(head.get('x-amz-expiration') ?? '') ?? [];
  if (date) {
    return {date: new Date(date), rule: decodeURIComponent(rule)};
  }
  // As on AWS, the header of a directory bucket holds a placeholder.
  const rules = isDirectory(bucket) ? await ifAny(s3Xml({bucket, query: {lifecycle: ''}})) : undefined;
  const modified = Date.parse(head.get('last-modified') ?? '');
  return (rules === HIDDEN ? [] : all(rules, 'Rule'))
    .filter((one) => expires(one, key, Number(head.get('content-length'))))
    .map((one) => ({
      date: new Date((Math.ceil(modified / DAY_MILLIS) + Number(text(one, 'Expiration/Days'))) * DAY_MILLIS),
      rule: text(one, 'ID'),
    }))
    .sort((one, other) => one.date.getTime() - other.date.getTime())[0];
}

/** @param {Element} rule of a directory bucket @param {string} key @param {number} size */
function expires(rule, key, size) {
  const filter = first(rule, 'Filter/And') ?? first(rule, 'Filter') ?? rule;
  return (
    text(rule, 'Status') === 'Enabled' &&
    text(rule, 'Expiration/Days') !== '' &&
    key.startsWith(text(filter, 'Prefix')) &&
    size > Number(text(filter, 'ObjectSizeGreaterThan') || -1) &&
    size < Number(text(filter, 'ObjectSizeLessThan') || Infinity)
  );
}
