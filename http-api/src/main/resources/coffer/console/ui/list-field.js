/** A field whose value is chosen from a list that the node has, or else typed. */

import {html, nothing} from 'lit';
import {valueOf} from './fields.js';
import {PageElement} from './view.js';

/**
 * @typedef {object} Choices
 * @property {import('./fields.js').Choice[]} choices
 * @property {string} [hint] what the list lacks, and why
 */

const TYPED = '*';

/**
 * Properties: `value`, `label`, `source` for the list, and `typedLabel` and `placeholder` of the field for what the list
 * lacks. Fires `chosen` with the value as its detail.
 */
class ListField extends PageElement {
  static properties = {value: {}, label: {}, typedLabel: {}, placeholder: {}, list: {state: true}, typed: {state: true}};

  constructor() {
    super();
    this.value = '';
    this.label = '';
    this.typedLabel = '';
    this.placeholder = '';
    /** @type {() => Promise<Choices>} */
    this.source = async () => ({choices: []});
    /** @type {Choices | undefined} */
    this.list = undefined;
    this.typed = false;
  }

  async firstUpdated() {
    this.list = await this.source();
    const {choices} = this.list;
    this.typed = this.value === '' ? choices.length === 0 : !choices.some(([value]) => value === this.value);
  }

  /** @param {string} value */
  choose(value) {
    this.value = value;
    this.dispatchEvent(new CustomEvent('chosen', {detail: value}));
  }

  /** @param {Event} event */
  select(event) {
    this.typed = valueOf(event) === TYPED;
    this.choose(this.typed ? '' : valueOf(event));
  }

  render() {
    const {list, typed, value} = this;
    if (!list) {
      return html`<span class="faint">Loading…</span>`;
    }
    return html`${list.choices.length > 0
      ? html`<label class="field">
          <span>${this.label}</span>
          <select aria-label=${this.label} required @change=${this.select}>
            <option value="" ?selected=${!typed && value === ''}>Choose</option>
            ${list.choices.map(([one, says]) => html`<option value=${one} ?selected=${!typed && one === value}>${says}</option>`)}
            <option value=${TYPED} ?selected=${typed}>Other…</option>
          </select>
        </label>`
      : nothing}
    ${typed
      ? html`<label class="field">
          <span>${this.typedLabel}</span>
          <input
            required
            autocomplete="off"
            spellcheck="false"
            placeholder=${this.placeholder || nothing}
            .value=${value}
            @input=${(/** @type {Event} */ event) => this.choose(valueOf(event))}
          />
        </label>`
      : nothing}
    ${list.hint ? html`<span class="faint">${list.hint}</span>` : nothing}`;
  }
}
customElements.define('list-field', ListField);
