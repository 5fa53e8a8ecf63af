/** The dialog that copies or moves an object. */

import {html, nothing} from 'lit';
import {renames} from '../../api/copy.js';
import {readHeaders} from '../../api/objects.js';
import {listBuckets} from '../../api/s3.js';
import {openDialog, showFailure} from '../../ui/dialog.js';
import {notify} from '../../ui/notify.js';
import {CopyReview} from './copy-review.js';

/** @typedef {import('../../api/objects.js').Place} Place */

/**
 * Returns the new place, or undefined.
 *
 * @param {'copy' | 'move'} how
 * @param {Place} source
 * @returns {Promise<Place | undefined>}
 */
export async function relocate(how, source) {
  const verb = how === 'copy' ? 'Copy' : 'Move';
  const title = `${verb} object`;
  const seen = await readHeaders(source).catch((error) => showFailure(title, error));
  if (!seen) {
    return undefined;
  }
  const lists = await Promise.allSettled([listBuckets('s3'), listBuckets('s3express', {partial: true})]);
  const names = lists.flatMap((list) => (list.status === 'fulfilled' ? list.value : []));
  const buckets = new Set([source.bucket, ...names.map(({name}) => name)]);
  const target = {bucket: source.bucket, key: source.key};
  const wish = {source, target, seen, move: how === 'move', defaultEncryption: false};
  const review = new CopyReview();
  const done = await openDialog({
    title,
    action: verb,
    content: (refresh) =>
      html`<label class="field">
          <span>Destination bucket</span>
          <select
            @change=${(/** @type {Event} */ event) => {
              target.bucket = /** @type {HTMLSelectElement} */ (event.target).value;
              wish.defaultEncryption &&= target.bucket !== source.bucket;
              review.clear();
              refresh();
            }}
          >
            ${[...buckets].map(
              (name) => html`<option ?selected=${name === target.bucket}>${name}</option>`,
            )}
          </select>
        </label>
        <label class="field">
          <span>Key</span>
          <textarea
            rows="2"
            class="verbatim"
            spellcheck="false"
            required
            .value=${target.key}
            @input=${(/** @type {InputEvent} */ event) => {
              target.key = /** @type {HTMLTextAreaElement} */ (event.target).value;
              review.clear();
              refresh();
            }}
          ></textarea>
          <span class="faint">Folders are separated by slashes.</span>
        </label>
        ${target.bucket === source.bucket
          ? nothing
          : html`<label class="check">
              <input
                type="checkbox"
                @change=${(/** @type {Event} */ event) => {
                  wish.defaultEncryption = /** @type {HTMLInputElement} */ (event.target).checked;
                  review.clear();
                  refresh();
                }}
              />
              Use the default encryption of that bucket
            </label>`}
        <p class="faint">
          ${renames(wish)
            ? 'The object is renamed in one step: nothing is copied.'
            : `The object is copied with its encryption, metadata, tags, ACL and locks${wish.move ? ', then deleted here' : ''}.
              You are asked first if anything would be lost or replaced.`}
        </p>
        ${review.render()}`,
    submit: async () => {
      if (target.bucket === source.bucket && target.key === source.key) {
        throw new Error('Choose another bucket or key.');
      }
      // The fields stay editable while the request is under way.
      return review.submit({...wish, target: {...target}});
    },
  });
  if (!done) {
    return undefined;
  }
  notify(how === 'copy' ? 'Object copied.' : 'Object moved.');
  return target;
}
