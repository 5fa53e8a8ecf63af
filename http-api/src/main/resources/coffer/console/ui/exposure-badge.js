/** Says whether a bucket is public. */

import {html} from 'lit';

const LOOKS = {
  public: ['Public', 'exposed'],
  possible: ['Can be public', 'warning'],
  unknown: ['Access unknown', 'warning'],
  private: ['Not public', ''],
};

/** @param {import('../api/exposure.js').Exposure} exposure */
export function exposureBadge({level, reason}) {
  const [label, look] = LOOKS[level];
  return html`<span class="badge ${look}" title=${reason}>${label}</span>`;
}
