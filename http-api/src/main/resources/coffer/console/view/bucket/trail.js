/** The folders above an object, as links. */

import {html, nothing} from 'lit';
import {address} from '../../ui/address.js';

/** Nothing at the top of the bucket. @param {string} bucket @param {string} prefix */
export function folderTrail(bucket, prefix) {
  const folders = prefix.split('/').slice(0, -1);
  if (folders.length === 0) {
    return nothing;
  }
  return html`<nav class="trail" aria-label="Folders">
    <a href=${address(['buckets', bucket])}>All objects</a>
    ${folders.map((name, i) => {
      const path = folders.slice(0, i + 1).join('/') + '/';
      return html`<a class="verbatim" href=${address(['buckets', bucket], {prefix: path})}>${name || '(no name)'}</a>`;
    })}
  </nav>`;
}
