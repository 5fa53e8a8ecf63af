/** The way into a bucket or folder that the user cannot find in a list. */

import {html, nothing} from 'lit';
import {session} from '../api/session.js';
import {address} from '../ui/address.js';
import {openDialog} from '../ui/dialog.js';

const RECENT_MAX = 10;

/** @type {Map<string | undefined, string[]>} What each user has opened in this tab, the last first. */
const recent = new Map();

/** @param {string} path a bucket, or a bucket and a folder */
function addressOf(path) {
  const [bucket, ...folders] = path.split('/');
  return address(['buckets', bucket], {prefix: folders.join('/')});
}

/** @param {FormData} data */
function open(data) {
  const typed = String(data.get('path')).trim().replace(/^(s3:\/\/|arn:aws:s3:::|\/)/, '');
  const path = typed.includes('/') && !typed.endsWith('/') ? `${typed}/` : typed;
  const others = (recent.get(session.user?.arn) ?? []).filter((one) => one !== path);
  recent.set(session.user?.arn, [path, ...others].slice(0, RECENT_MAX));
  location.hash = addressOf(path);
}

/** @param {string} value */
function field(value) {
  return html`<label class="field">
    <span>Bucket, or bucket and folder</span>
    <input
      name="path"
      required
      autofocus
      autocomplete="off"
      autocapitalize="none"
      spellcheck="false"
      pattern="\\s*(s3:\\/\\/|arn:aws:s3:::|\\/)?[a-z0-9][a-z0-9.\\-]{2,}(\\/.*)?\\s*"
      title="A bucket’s name has lower-case letters, digits, dots and hyphens."
      placeholder="photos, or photos/2026/"
      .value=${value}
    />
  </label>`;
}

/** Asks in a dialog. */
export function openByName() {
  return openDialog({title: 'Open bucket', action: 'Open', content: () => field(''), submit: async (data) => open(data)});
}

/**
 * Asks in place of a list that the user may not see.
 *
 * @param {string} title
 * @param {unknown} text why there is no list
 * @param {string} [value]
 */
export function openForm(title, text, value = '') {
  const paths = recent.get(session.user?.arn) ?? [];
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    open(new FormData(/** @type {HTMLFormElement} */ (event.target)));
  };
  return html`<div class="empty">
    <h2>${title}</h2>
    <p>${text}</p>
    <form class="open-bucket" @submit=${submit}>${field(value)}<button class="primary">Open</button></form>
    ${paths.length > 0
      ? html`<nav class="chips" aria-label="Opened before">
          ${paths.map((path) => html`<a class="verbatim" href=${addressOf(path)}>${path}</a>`)}
        </nav>`
      : nothing}
  </div>`;
}
