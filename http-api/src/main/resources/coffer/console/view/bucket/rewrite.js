/** The dialogs that copy an object onto its own key: with other metadata, or from an older version. */

import {html} from 'lit';
import {carryOut, prepare} from '../../api/copy.js';
import {headerText, metadataHeaders, metadataOf} from '../../api/metadata.js';
import {openDialog, showFailure} from '../../ui/dialog.js';
import {dateTime} from '../../ui/format.js';
import {CopyReview} from './copy-review.js';
import {tagFields} from './tags.js';

/** @typedef {import('../../api/objects.js').Place} Place */

/** Returns whether the metadata was saved. @param {Place} source */
export async function editMetadata(source) {
  const title = 'Metadata';
  const wish = {source, target: {bucket: source.bucket, key: source.key}};
  const copy = await prepare(wish).catch((error) => showFailure(title, error));
  if (!copy) {
    return false;
  }
  const review = new CopyReview(copy);
  const pairs = metadataOf(copy.headers);
  let type = headerText(copy.headers, 'content-type');
  return openDialog({
    title,
    action: 'Save',
    content: (refresh) =>
      html`<label class="field">
          <span>Content type</span>
          <input
            spellcheck="false"
            .value=${type}
            @input=${(/** @type {InputEvent} */ event) =>
              (type = /** @type {HTMLInputElement} */ (event.target).value)}
          />
        </label>
        ${tagFields(pairs, refresh, 'entry')}
        <p class="faint">
          ${source.versionId
            ? 'A copy of this older version becomes the latest.'
            : 'The object is copied onto itself, which updates its modification time.'}
        </p>
        ${review.render()}`,
    submit: () => review.submit({...wish, seen: copy.headers}, metadataHeaders(type, pairs)),
  });
}

/** Makes a copy of a version the latest. Asks only if something would be lost; returns whether it did. @param {Place} source */
export async function restoreVersion(source) {
  const title = 'Restore version';
  const wish = {source, target: {bucket: source.bucket, key: source.key}};
  try {
    const copy = await prepare(wish);
    if (copy.plan.lost.length === 0 && (!copy.replaces || copy.target.versioning === 'Enabled')) {
      await carryOut(copy);
      return true;
    }
    const review = new CopyReview(copy);
    return await openDialog({
      title,
      action: 'Restore',
      content: () =>
        html`<p>A copy of the version of ${dateTime(copy.headers.get('last-modified') ?? '')} becomes the latest.</p>
          ${review.render()}`,
      submit: () => review.submit(wish),
    });
  } catch (error) {
    await showFailure(title, error);
    return false;
  }
}
