/** Modal dialogs. */

import {html, nothing} from 'lit';
import {errorBox} from './error.js';
import {icon} from './icons.js';
import {PageElement} from './view.js';

/**
 * @typedef {object} Options
 * @property {string} title
 * @property {(refresh: () => void) => unknown} content the fields; `refresh` renders them again
 * @property {string} [action] what the button says that submits; without it there is only Close
 * @property {boolean} [danger] whether the action destroys something
 * @property {(data: FormData, refresh: () => void) => Promise<unknown>} [submit] its failure is shown and the
 *     dialog stays, as it does for `STAY_OPEN`; `refresh` shows progress
 * @property {boolean} [wide]
 */

/** What `submit` returns if the content has a further question now. */
export const STAY_OPEN = Symbol('stay open');

class Dialog extends PageElement {
  static properties = {error: {state: true}, busy: {state: true}};

  constructor() {
    super();
    /** @type {Options} */
    this.options = {title: '', content: () => nothing};
    /** @type {unknown} */
    this.error = undefined;
    this.busy = false;
    /** @type {(submitted: boolean) => void} */
    this.done = () => {};
    this.submitted = false;
  }

  firstUpdated() {
    this.dialog().showModal();
  }

  dialog() {
    return /** @type {HTMLDialogElement} */ (this.querySelector('dialog'));
  }

  /** @param {SubmitEvent} event */
  async submit(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    this.error = undefined;
    this.busy = true;
    try {
      if ((await this.options.submit?.(new FormData(form), () => this.requestUpdate())) !== STAY_OPEN) {
        this.submitted = true;
        this.dialog().close();
      }
    } catch (error) {
      this.error = error;
    }
    this.busy = false;
    await this.updateComplete;
    [...this.querySelectorAll('[role=alert]')].at(-1)?.scrollIntoView({block: 'nearest'});
  }

  closed() {
    this.remove();
    this.done(this.submitted);
  }

  render() {
    const {title, content, action, danger, wide} = this.options;
    return html`<dialog
      class=${wide ? 'wide' : ''}
      aria-labelledby="dialog-title"
      @close=${this.closed}
    >
      <form @submit=${this.submit}>
        <header>
          <h2 id="dialog-title">${title}</h2>
          <button type="button" class="quiet" aria-label="Close" @click=${() => this.dialog().close()}>
            ${icon('close')}
          </button>
        </header>
        <div class="dialog-content">
          ${content(() => this.requestUpdate())} ${errorBox(this.error)}
        </div>
        <footer>
          <button type="button" @click=${() => this.dialog().close()}>
            ${action ? 'Cancel' : 'Close'}
          </button>
          ${action
            ? html`<button class=${danger ? 'danger' : 'primary'} ?disabled=${this.busy}>
                ${action}
              </button>`
            : nothing}
        </footer>
      </form>
    </dialog>`;
  }
}
customElements.define('coffer-dialog', Dialog);

/**
 * Opens a dialog. Returns whether it was submitted, once it is closed.
 *
 * @param {Options} options
 * @returns {Promise<boolean>}
 */
export function openDialog(options) {
  const dialog = /** @type {Dialog} */ (document.createElement('coffer-dialog'));
  dialog.options = options;
  document.body.append(dialog);
  return new Promise((resolve) => (dialog.done = resolve));
}

/**
 * Says why something cannot be done, in place of its dialog.
 *
 * @param {string} title
 * @param {unknown} error
 * @returns {Promise<undefined>}
 */
export async function showFailure(title, error) {
  await openDialog({title, content: () => errorBox(error)});
}

/**
 * Asks before something is destroyed. What is hard to replace has to be typed.
 *
 * @param {object} question
 * @param {string} question.title
 * @param {unknown} question.text what will be gone
 * @param {string} question.action
 * @param {string} [question.type] the text that must be typed, such as a bucket's name
 * @param {() => Promise<unknown>} question.submit
 */
export function confirmDanger({title, text, action, type, submit}) {
  return openDialog({
    title,
    action,
    danger: true,
    content: () =>
      html`<p>${text}</p>
        ${type ? confirmationField(type, true) : nothing}`,
    submit: async (data) => {
      if (type) {
        requireTyped(data, type);
      }
      await submit();
    },
  });
}

/** The field in which a text must be typed. @param {string} type @param {boolean} [focused] */
export function confirmationField(type, focused = false) {
  return html`<label class="field">
    <span>Type <strong class="verbatim">${type}</strong> to confirm</span>
    <input name="typed" autocomplete="off" spellcheck="false" required ?autofocus=${focused} />
  </label>`;
}

/** Fails unless that field holds the text. @param {FormData} data @param {string} type */
export function requireTyped(data, type) {
  if (data.get('typed') !== type) {
    throw new Error(`Type ${type} exactly.`);
  }
}
