/** The tags of a bucket, and the fields for those of buckets and objects. */

import {html} from 'lit';
import {changeTags, hasAbac} from '../../api/abac.js';
import {tagging, tagsOf} from '../../api/objects.js';
import {parseXml} from '../../api/xml.js';
import {icon} from '../../ui/icons.js';
import {BucketConfig} from './config.js';

/** @typedef {{tags: import('../../api/objects.js').Tag[]}} Tags */

/** @type {import('./config.js').Kind} */
export const TAGS = {
  title: 'Tags',
  query: 'tagging',
  about: 'Key-value pairs, for example for cost allocation or policy conditions.',
  read: (stored) => ({tags: stored ? tagsOf(stored) : []}),
  write: (/** @type {Tags} */ {tags}) => (tags.length === 0 ? '' : tagging(tags)),
  summary: (/** @type {Tags} */ {tags}) =>
    tags.length === 0
      ? html`<p>None</p>`
      : html`<dl class="facts">
          ${tags.map(
            ({key, value}) =>
              html`<dt class="verbatim">${key}</dt>
                <dd class="verbatim">${value}</dd>`,
          )}
        </dl>`,
  form: (model, refresh) => tagFields(model.tags, refresh),
};

/** Properties: `bucket`, and `kind`, which is `TAGS`. */
class BucketTags extends BucketConfig {
  /** @param {string} body */
  async store(body) {
    if (!(await hasAbac(this.bucket))) {
      return super.store(body);
    }
    // Text that is not understood would read as no tags, and remove them all.
    if (body && !(parseXml(body).localName === 'Tagging' && this.fitsForm(body))) {
      throw new Error('The text is not a Tagging document with a TagSet.');
    }
    await changeTags(this.bucket, TAGS.read(this.stored ?? '').tags, TAGS.read(body).tags);
  }
}
customElements.define('bucket-tags', BucketTags);

/**
 * Fields for tags or other pairs, which they change in place.
 *
 * @param {{key: string, value: string}[]} tags
 * @param {() => void} refresh
 * @param {string} [noun]
 */
export function tagFields(tags, refresh, noun = 'tag') {
  const typed = (/** @type {InputEvent} */ event) =>
    /** @type {HTMLInputElement} */ (event.target).value;
  return html`<div class="pairs">
    ${tags.map(
      (tag, i) =>
        html`<div>
          <input
            aria-label="Key of ${noun} ${i + 1}"
            placeholder="Key"
            required
            .value=${tag.key}
            @input=${(/** @type {InputEvent} */ event) => (tag.key = typed(event))}
          />
          <input
            aria-label="Value of ${noun} ${i + 1}"
            placeholder="Value"
            .value=${tag.value}
            @input=${(/** @type {InputEvent} */ event) => (tag.value = typed(event))}
          />
          <button
            type="button"
            class="quiet"
            aria-label="Remove ${noun} ${i + 1}"
            @click=${() => {
              tags.splice(i, 1);
              refresh();
            }}
          >
            ${icon('close')}
          </button>
        </div>`,
    )}
    <button
      type="button"
      @click=${() => {
        tags.push({key: '', value: ''});
        refresh();
      }}
    >
      ${icon('plus')} Add ${noun}
    </button>
  </div>`;
}
