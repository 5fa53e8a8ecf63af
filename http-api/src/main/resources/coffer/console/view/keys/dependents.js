/** The search through all buckets for the objects and uploads that need a key. */

import {html, nothing} from 'lit';
import {allowedActions} from '../../api/admin.js';
import {iam} from '../../api/iam.js';
import {all, first, text} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import {errorBox} from '../../ui/error.js';
import {verbatim, warningBox} from '../../ui/fields.js';
import {counted, number} from '../../ui/format.js';
import {PageElement} from '../../ui/view.js';

const SHOWN_MAX = 20;

/** @typedef {{object: number, upload: number, default: number, example: string}} Found in one bucket, by kind */

/** Property: `arn`, the key's. With the attribute `eager`, it searches at once if the user is an operator. */
class KeyDependents extends PageElement {
  static properties = {arn: {}, phase: {state: true}, examined: {state: true}, error: {state: true}};

  constructor() {
    super();
    this.arn = '';
    /** @type {'idle' | 'searching' | 'complete'} */
    this.phase = 'idle';
    this.examined = 0;
    /** @type {Map<string, Found>} */
    this.buckets = new Map();
    /** @type {string | undefined} where a search that has failed goes on */
    this.marker = undefined;
    /** @type {unknown} */
    this.error = undefined;
  }

  async firstUpdated() {
    if (this.hasAttribute('eager') && (await allowedActions().catch(() => undefined))?.has('FindKeyDependents')) {
      await this.start();
    }
  }

  start() {
    this.buckets.clear();
    this.examined = 0;
    this.marker = undefined;
    return this.search();
  }

  async search() {
    this.phase = 'searching';
    this.error = undefined;
    try {
      while (this.isConnected && this.phase === 'searching') {
        const page = await iam('ListKeyDependents', {KeyId: this.arn, Marker: this.marker});
        all(first(page, 'Dependents'), 'member').forEach((dependent) => this.count(dependent));
        this.examined += Number(text(page, 'Examined'));
        this.marker = text(page, 'Marker');
        this.phase = text(page, 'IsTruncated') === 'false' ? 'complete' : 'searching';
        this.requestUpdate();
      }
    } catch (error) {
      this.error = error;
    }
  }

  /** @param {Element} dependent */
  count(dependent) {
    const bucket = text(dependent, 'Bucket');
    const found = this.buckets.get(bucket) ?? {object: 0, upload: 0, default: 0, example: ''};
    found[/** @type {'object' | 'upload' | 'default'} */ (text(dependent, 'Kind'))]++;
    found.example ||= decodeURIComponent(text(dependent, 'Key'));
    this.buckets.set(bucket, found);
  }

  render() {
    const {phase, buckets, error} = this;
    return html`${buckets.size > 0 ? warningBox(this.findings()) : nothing}
      ${phase === 'idle' ? nothing : html`<p role="status">${this.outcome()}</p>`}
      ${errorBox(error, () => void this.search())}
      ${phase === 'searching'
        ? nothing
        : html`<div><button type="button" @click=${this.start}>Find objects that need this key</button></div>`}`;
  }

  outcome() {
    const examined = `Objects and uploads examined: ${number(this.examined)}.`;
    if (this.phase !== 'complete') {
      return `${this.error ? 'The search is incomplete.' : 'Searching …'} ${examined}`;
    }
    return `${this.buckets.size === 0 ? 'Nothing in any bucket needs this key.' : 'The search is complete.'} ${examined}`;
  }

  findings() {
    const {size} = this.buckets;
    return html`<p><strong>This key is still needed in ${counted(size, 'bucket')}.</strong></p>
      ${[...this.buckets].slice(0, SHOWN_MAX).map(([bucket, found]) => {
        const kinds = [
          found.default > 0 && 'default encryption',
          found.object > 0 && counted(found.object, 'object version'),
          found.upload > 0 && counted(found.upload, 'open upload'),
        ];
        return html`<p>
          <a class="verbatim" href=${address(['buckets', bucket])} @click=${this.leave}>${bucket}</a>:
          ${kinds.filter(Boolean).join(', ')}${found.example ? html`, such as ${verbatim(found.example)}` : nothing}
        </p>`;
      })}
      ${size > SHOWN_MAX ? html`<p>The command <code>coffer key-dependents</code> lists all.</p>` : nothing}`;
  }

  /** A dialog would stay in front of the bucket's page. */
  leave() {
    this.closest('dialog')?.close();
  }
}
customElements.define('key-dependents', KeyDependents);
