/** Presigned URLs: for a download, and to share with others. */

import {html} from 'lit';
import {health} from '../../api/health.js';
import {requireReadable} from '../../api/readable.js';
import {pathOf} from '../../api/s3.js';
import {session} from '../../api/session.js';
import {copy} from '../../ui/copy.js';
import {openDialog, showFailure} from '../../ui/dialog.js';
import {dateTime} from '../../ui/format.js';
import {previewType} from './preview.js';

/** @typedef {import('../../api/objects.js').Place} Place */

const DURATIONS = {'15 minutes': 900, '1 hour': 3600, '12 hours': 43_200, '7 days': 604_800};
const DOWNLOAD_SECONDS = 300;

/**
 * @param {Place} place
 * @param {number} seconds
 * @param {string} [shownAs] the type with which browsers show it; without one they save it as a file
 */
function urlOf({bucket, key, versionId}, seconds, shownAs) {
  const name = encodeURIComponent(key.slice(key.lastIndexOf('/') + 1)).replaceAll("'", '%27');
  return session.presign(
    {
      service: 's3',
      path: pathOf(bucket, key),
      query: {
        versionId,
        'response-content-type': shownAs,
        'response-content-disposition': shownAs ? undefined : `attachment; filename*=UTF-8''${name}`,
      },
    },
    seconds,
  );
}

/**
 * Lets the browser save an object, of any size. Browsers do not say why a download fails, so the object is tried first.
 *
 * @param {Place} place
 */
export async function download(place) {
  try {
    await requireReadable(place, !health.good);
  } catch (error) {
    void health.refresh();
    void showFailure('The download failed', error);
    return;
  }
  const link = document.createElement('a');
  link.href = urlOf(place, DOWNLOAD_SECONDS);
  link.download = '';
  link.click();
}

/** @param {Place} place @param {string} type the object's */
export async function share(place, type) {
  let seconds = DURATIONS['1 hour'];
  // What could run script would do so under the origin of this console.
  const safe = previewType(place.key, type);
  const shownAs = safe === 'text' ? undefined : safe || undefined;
  await openDialog({
    title: 'Share',
    content: (refresh) => {
      const expires = session.user?.expires;
      const asked = Date.now() + seconds * 1000;
      const end = expires ? Math.min(asked, expires.getTime()) : asked;
      const url = urlOf(place, Math.max(1, Math.floor((end - Date.now()) / 1000)), shownAs);
      return html`<label class="field">
          <span>Anyone with the link can read this object for</span>
          <select
            @change=${(/** @type {Event} */ event) => {
              seconds = Number(/** @type {HTMLSelectElement} */ (event.target).value);
              refresh();
            }}
          >
            ${Object.entries(DURATIONS).map(
              ([name, value]) =>
                html`<option value=${value} ?selected=${value === seconds}>${name}</option>`,
            )}
          </select>
        </label>
        <p>
          The link expires on <strong>${dateTime(end)}</strong>.
          ${end < asked
            ? 'The link is signed with your session’s credentials and expires with them. For a longer-lived link, use “aws s3 presign” with an access key.'
            : ''}
        </p>
        <label class="field">
          <span>Link</span>
          <textarea
            class="verbatim"
            rows="4"
            readonly
            .value=${url}
            @focus=${(/** @type {Event} */ event) =>
              /** @type {HTMLTextAreaElement} */ (event.target).select()}
          ></textarea>
        </label>
        <div>
          <button
            type="button"
            class="primary"
            @click=${(/** @type {Event} */ event) =>
              copy(url, 'Link', /** @type {Element} */ (event.currentTarget))}
          >
            Copy link
          </button>
        </div>`;
    },
  });
}
