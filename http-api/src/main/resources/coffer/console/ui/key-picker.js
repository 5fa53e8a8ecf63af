/** A field for a KMS key: one of those that the user may list, or any by its ARN. */

import {html, nothing} from 'lit';
import {kms, listKeys} from '../api/kms.js';
import {PageElement} from './view.js';

/** @typedef {{arn: string, id: string, alias: string}} Key */

const OTHER = 'other';
const AWS_LABEL = 'AWS KMS key';

/**
 * Property `value`, the ARN; fires `change`. `customerOnly` leaves out the keys of AWS services, and `existingOnly` the
 * button that creates one. `label` tells two pickers apart.
 */
export class KeyPicker extends PageElement {
  static properties = {
    value: {},
    label: {},
    customerOnly: {type: Boolean},
    existingOnly: {type: Boolean},
    keys: {state: true},
    typed: {state: true},
  };

  constructor() {
    super();
    this.value = '';
    this.label = AWS_LABEL;
    this.customerOnly = false;
    this.existingOnly = false;
    /** @type {Key[]} */
    this.keys = [];
    this.typed = false;
  }

  connectedCallback() {
    super.connectedCallback();
    void this.load();
  }

  async load() {
    try {
      this.keys = (await listKeys())
        .map(({arn, id, aliases}) => ({arn, id, alias: aliases[0] ?? ''}))
        .filter(({alias}) => !this.customerOnly || !alias.startsWith('alias/aws/'));
    } catch {
      // Whoever may not list keys can still name one.
    }
    this.typed = this.value !== '' && !this.keys.some(({arn}) => arn === this.value);
  }

  /** @param {string} value */
  choose(value) {
    this.typed = value === OTHER;
    this.value = value === OTHER ? '' : value;
    this.dispatchEvent(new Event('change'));
  }

  async create() {
    const {KeyMetadata} = await kms('CreateKey', {Description: 'Created in the console'});
    await this.load();
    this.choose(KeyMetadata.Arn);
  }

  render() {
    const valueOf = (/** @type {Event} */ event) =>
      /** @type {HTMLInputElement | HTMLSelectElement} */ (event.target).value.trim();
    return html`<label class="field">
        <span>${this.label}</span>
        <select
          required
          @change=${(/** @type {Event} */ event) => {
            event.stopPropagation();
            this.choose(valueOf(event));
          }}
        >
          <option value="" ?selected=${!this.value && !this.typed}>Choose a key</option>
          ${this.keys.map(
            ({arn, id, alias}) =>
              html`<option value=${arn} ?selected=${arn === this.value}>
                ${alias ? `${alias.slice('alias/'.length)} (${id})` : id}
              </option>`,
          )}
          <option value=${OTHER} ?selected=${this.typed}>Enter a key ARN</option>
        </select>
      </label>
      ${this.label === AWS_LABEL ? html`<p class="faint">This is a key of Coffer’s own KMS, and stays in Coffer.</p>` : nothing}
      ${this.typed
        ? html`<label class="field">
            <span>Key ARN</span>
            <input
              required
              spellcheck="false"
              placeholder="arn:aws:kms:…:key/…"
              .value=${this.value}
              @change=${(/** @type {Event} */ event) => event.stopPropagation()}
              @input=${(/** @type {Event} */ event) => {
                this.value = valueOf(event);
                this.dispatchEvent(new Event('change'));
              }}
            />
          </label>`
        : nothing}
      ${this.existingOnly ? nothing : html`<div><button type="button" @click=${this.create}>Create a KMS key</button></div>`}`;
  }
}
customElements.define('key-picker', KeyPicker);
