/** How many objects a bucket has, and their bytes. */

import {Lazy} from './lazy.js';
import {s3} from './s3.js';
import {answer} from './status.js';
import {all, parseXml, text} from './xml.js';

/** @typedef {{objects: number, bytes: number, more: boolean}} Usage `more` if there are at least so many */

/**
 * The usage of buckets, each asked for once, when it is first in sight.
 *
 * @param {() => void} changed called when a usage has arrived
 * @returns {Lazy<Usage>}
 */
export function usages(changed) {
  /** @type {ReturnType<typeof metrics> | undefined} */
  let measured;
  return new Lazy(async (bucket) => {
    measured ??= metrics();
    return (await measured).get(bucket) ?? listed(bucket);
  }, changed);
}

/**
 * What the node's metrics tell. They name buckets only if its operator wants that.
 *
 * @returns {Promise<Map<string, Usage>>}
 */
async function metrics() {
  /** @type {Map<string, Usage>} */
  const usages = new Map();
  const response = await answer('/-/metrics').catch(() => undefined);
  const lines = response?.ok ? (await response.text()).split('\n') : [];
  for (const line of lines) {
    const found = /^coffer_bucket_(objects|bytes)\{bucket="([^"]+)"\} (\S+)/.exec(line);
    if (found) {
      const [, unit, bucket, value] = found;
      const usage = usages.get(bucket) ?? {objects: 0, bytes: 0, more: false};
      usages.set(bucket, {...usage, [unit]: Number(value)});
    }
  }
  return usages;
}

/**
 * The first page of a listing, which is all of a small bucket.
 *
 * @param {string} bucket
 * @returns {Promise<Usage>}
 */
async function listed(bucket) {
  const response = await s3({bucket, query: {'list-type': 2, 'encoding-type': 'url'}});
  const root = parseXml(await response.text());
  const objects = all(root, 'Contents');
  return {
    objects: objects.length,
    bytes: objects.reduce((sum, object) => sum + Number(text(object, 'Size')), 0),
    more: text(root, 'IsTruncated') === 'true',
  };
}
