/** A configuration, shown and edited as a form or as the text that clients send. */

import {html, nothing} from 'lit';
import {parseXml, pretty} from '../api/xml.js';
import {confirmDanger} from './dialog.js';
import {errorBox} from './error.js';
import {notify} from './notify.js';
import {PageElement} from './view.js';

/**
 * A kind of configuration. Models are changed in place by the form, which then calls `refresh`.
 *
 * @typedef {object} Kind
 * @property {string} title
 * @property {unknown} about what it is for
 * @property {boolean} [json] whether the text is JSON instead of XML
 * @property {(text: string) => any} read makes the model; of an empty text, if there is none
 * @property {(model: any) => string} write an empty text deletes the configuration
 * @property {(model: any) => unknown} summary
 * @property {(model: any, refresh: () => void) => unknown} [form] without it there is only text
 * @property {(text: string) => unknown} [checker] below the text
 * @property {string} [example] the text to begin with
 * @property {(before: any, after: any) => Warning | undefined} [warning] what to confirm before a change is saved
 */

/** @typedef {Omit<Parameters<typeof confirmDanger>[0], 'submit'>} Warning */

/** The part of a kind whose text is a policy. */
export const POLICY = {
  json: true,
  read: (/** @type {string} */ stored) => ({policy: stored}),
  write: (/** @type {{policy: string}} */ {policy}) => policy,
  summary: (/** @type {{policy: string}} */ {policy}) =>
    policy
      ? html`<pre class="verbatim">${JSON.stringify(JSON.parse(policy), null, 2)}</pre>`
      : html`<p>None</p>`,
};

/**
 * Properties: `kind`, and `fixed` if it cannot be changed. Its subclasses know where the text is kept. Fires `saved`,
 * which bubbles.
 */
export class ConfigPanel extends PageElement {
  /** @type {import('lit').PropertyDeclarations} */
  static properties = {
    kind: {attribute: false},
    fixed: {type: Boolean},
    stored: {state: true},
    mode: {state: true},
    text: {state: true},
    error: {state: true},
    busy: {state: true},
  };

  constructor() {
    super();
    /** @type {Kind} */
    this.kind = {title: '', about: '', read: () => ({}), write: () => '', summary: () => ''};
    this.fixed = false;
    /** @type {string | undefined} the configuration as stored; undefined until it is loaded */
    this.stored = undefined;
    /** @type {'shown' | 'form' | 'text'} */
    this.mode = 'shown';
    this.text = '';
    /** @type {any} */
    this.model = undefined;
    /** @type {unknown} */
    this.error = undefined;
    this.busy = false;
  }

  connectedCallback() {
    super.connectedCallback();
    void this.load();
  }

  async load() {
    this.error = undefined;
    try {
      this.stored = await this.fetch();
    } catch (error) {
      this.stored = undefined;
      this.error = error;
    }
  }

  /** Returns the configuration; an empty text if there is none. @returns {Promise<string>} */
  async fetch() {
    return '';
  }

  /** Stores a configuration; an empty text deletes it. @param {string} _text */
  async store(_text) {}

  /** As people read it. @param {string} text */
  layOut(text) {
    if (!text) {
      return '';
    }
    return this.kind.json ? JSON.stringify(JSON.parse(text), null, 2) : pretty(parseXml(text));
  }

  edit() {
    const stored = this.stored ?? '';
    this.error = undefined;
    this.model = this.kind.read(stored);
    this.text = this.layOut(stored);
    this.mode = this.kind.form && this.fitsForm(stored) ? 'form' : 'text';
  }

  /** Whether the form knows all that a text says, so that saving it loses nothing. @param {string} text */
  fitsForm(text) {
    if (!text || this.kind.json) {
      return true;
    }
    const written = this.kind.write(this.kind.read(text));
    const known = written ? leaves(parseXml(written)) : [];
    return leaves(parseXml(text)).every((leaf) => leaf.endsWith('=') || known.includes(leaf));
  }

  showText() {
    this.text = this.layOut(this.kind.write(this.model));
    this.mode = 'text';
  }

  showForm() {
    this.error = undefined;
    if (!this.fitsForm(this.text)) {
      this.error = new Error('The form does not support all of these settings. Edit and save them as text.');
      return;
    }
    this.model = this.kind.read(this.text);
    this.mode = 'form';
  }

  /** @param {SubmitEvent} event */
  async save(event) {
    event.preventDefault();
    this.busy = true;
    this.error = undefined;
    try {
      if (await this.storeIfConfirmed(this.mode === 'form' ? this.kind.write(this.model) : this.text.trim())) {
        this.mode = 'shown';
        notify(`${this.kind.title}: changes saved.`);
        this.announce();
        await this.load();
      }
    } catch (error) {
      this.error = error;
    }
    this.busy = false;
  }

  /** Returns whether it was stored. @param {string} text */
  async storeIfConfirmed(text) {
    const {read, warning} = this.kind;
    const question = warning?.(read(this.stored ?? ''), read(text));
    if (question) {
      return confirmDanger({...question, submit: () => this.store(text)});
    }
    await this.store(text);
    return true;
  }

  announce() {
    this.dispatchEvent(new Event('saved', {bubbles: true}));
  }

  render() {
    const {kind, mode} = this;
    return html`<section class="panel" aria-label=${kind.title}>
      <header>
        <h2>${kind.title}</h2>
        ${mode === 'shown' ? this.editButton() : kind.form ? this.modes() : nothing}
      </header>
      <div>
        ${mode === 'shown' ? this.shown() : this.editor()}
      </div>
    </section>`;
  }

  editButton() {
    return this.fixed
      ? nothing
      : html`<button
          type="button"
          aria-label="Edit ${this.kind.title}"
          ?disabled=${this.stored === undefined}
          @click=${this.edit}
        >
          Edit
        </button>`;
  }

  modes() {
    const format = this.kind.json ? 'JSON' : 'XML';
    return html`<div class="switch" role="group" aria-label="Edit as">
      <button type="button" aria-pressed=${this.mode === 'form'} @click=${this.showForm}>Form</button>
      <button type="button" aria-pressed=${this.mode === 'text'} @click=${this.showText}>
        ${format}
      </button>
    </div>`;
  }

  shown() {
    return html`${this.stored === undefined
        ? nothing
        : this.kind.summary(this.kind.read(this.stored))}
      ${errorBox(this.error, () => void this.load())}
      <p class="faint">${this.kind.about}</p>`;
  }

  editor() {
    const {kind} = this;
    return html`<form class="editor" @submit=${this.save}>
      <p class="faint">${kind.about}</p>
      ${this.mode === 'form'
        ? kind.form?.(this.model, () => this.requestUpdate())
        : html`<textarea
              class="code"
              aria-label="${kind.title} as ${kind.json ? 'JSON' : 'XML'}"
              spellcheck="false"
              .value=${this.text}
              @input=${(/** @type {InputEvent} */ event) =>
                (this.text = /** @type {HTMLTextAreaElement} */ (event.target).value)}
            ></textarea>
            ${kind.example && !this.text
              ? html`<div>
                  <button type="button" @click=${() => (this.text = kind.example ?? '')}>
                    Start from an example
                  </button>
                </div>`
              : nothing}
            ${kind.checker?.(this.text)}`}
      ${errorBox(this.error)}
      <div class="actions">
        <button class="primary" ?disabled=${this.busy}>Save changes</button>
        <button type="button" @click=${() => ((this.mode = 'shown'), (this.error = undefined))}>
          Cancel
        </button>
      </div>
    </form>`;
  }
}

/**
 * All values with the names of the elements around them.
 *
 * @param {Element} element
 * @param {string} path
 * @returns {string[]}
 */
function leaves(element, path = '') {
  const here = `${path}/${element.localName}`;
  return element.children.length === 0
    ? [`${here}=${(element.textContent ?? '').trim()}`]
    : Array.from(element.children).flatMap((child) => leaves(child, here));
}
