/** The panel that does what `coffer retire-key` does, for those who may call it. */

import {html, nothing} from 'lit';
import {allowedActions, keyRetirement, retireKey} from '../../api/admin.js';
import {openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {factList, valueOf} from '../../ui/fields.js';
import {dateTime} from '../../ui/format.js';
import {PageElement} from '../../ui/view.js';

/** @typedef {import('../../api/admin.js').RekeyEvent} RekeyEvent */

const LISTS = {DEPENDENT: 'Dependents', OBSTACLE: 'Obstacles', MANUAL: 'Left to you'};

/** @param {string} message */
function sentence(message) {
  return `${message.replace(/^(?!arn:)./, (first) => first.toUpperCase())}.`;
}

/** Property: `arn`, the key's. Event: `retired`, when the key may have changed. */
class KeyRetirement extends PageElement {
  static properties = {arn: {}, last: {state: true}, latest: {state: true}, running: {state: true}, error: {state: true}};

  constructor() {
    super();
    this.arn = '';
    this.target = '';
    /** @type {Awaited<ReturnType<typeof keyRetirement>> | undefined} undefined hides the panel */
    this.last = undefined;
    /** @type {RekeyEvent[]} */
    this.listed = [];
    /** @type {RekeyEvent | undefined} the last step, progress or verdict */
    this.latest = undefined;
    /** @type {AbortController | undefined} */
    this.running = undefined;
    /** @type {unknown} */
    this.error = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    void this.load();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.running?.abort();
  }

  async load() {
    try {
      const allowed = await allowedActions();
      if (allowed.has('RetireKey') && allowed.has('DescribeKeyRetirement')) {
        this.last = await keyRetirement(this.arn);
      }
    } catch (error) {
      this.error ??= error;
    }
  }

  async confirm() {
    const confirmed = await openDialog({
      title: 'Retire key',
      action: 'Re-encrypt everything',
      danger: true,
      content: () =>
        html`<p>
          All objects under this key are rewritten, in every account.
          ${this.target ? 'Then the key is disabled.' : 'The key stays in use, with new material.'} The work pauses when you leave
          this page.
        </p>`,
      submit: async () => true,
    });
    if (confirmed) {
      await this.run(false);
      this.dispatchEvent(new Event('retired'));
    }
  }

  /** @param {boolean} dryRun */
  async run(dryRun) {
    Object.assign(this, {listed: [], latest: undefined, error: undefined});
    this.running = new AbortController();
    try {
      for await (const line of retireKey({keyId: this.arn, to: this.target || undefined, dryRun}, this.running.signal)) {
        if (line.event in LISTS) {
          this.listed.push(line);
          this.requestUpdate();
        } else {
          this.latest = line;
        }
      }
      if (!this.latest?.event.endsWith('COMPLETE')) {
        throw new Error('The answer was cut off. Start again to continue.');
      }
    } catch (error) {
      this.error = error;
    }
    await this.load();
    this.running = undefined;
  }

  render() {
    const {last, latest} = this;
    if (!last) {
      return nothing;
    }
    const busy = Boolean(this.running);
    const unfinished = last.stage !== null && last.stage !== 'COMPLETE';
    return html`<section class="panel" aria-label="After a leak">
      <header>
        <h2>After a leak</h2>
        <button ?disabled=${busy} @click=${() => this.run(true)}>Dry run</button>
        <button ?disabled=${busy} @click=${this.confirm}>${unfinished ? 'Continue retirement' : 'Retire key'}</button>
      </header>
      <div>
        <p class="faint">
          Retiring re-encrypts everything under this key and erases the old ciphertext. The same callers can read the objects
          afterwards.
          ${unfinished ? html`<strong>The retirement of ${dateTime(last.startedMillis)} is not complete.</strong>` : nothing}
          ${last.stage === 'COMPLETE' ? `Last completed ${dateTime(last.changedMillis)}.` : nothing}
        </p>
        <label class="field">
          <span>Move to another key (optional)</span>
          <input
            spellcheck="false"
            placeholder="ID, ARN or alias/name"
            ?disabled=${busy}
            @input=${(/** @type {Event} */ event) => (this.target = valueOf(event).trim())}
          />
        </label>
        ${this.lists()} ${latest ? html`<p role="status"><strong>${sentence(latest.message)}</strong></p>` : nothing}
        ${errorBox(this.error)}
      </div>
    </section>`;
  }

  lists() {
    const lists = Object.entries(LISTS)
      .map(([kind, title]) => ({title, lines: this.listed.filter((line) => line.event === kind)}))
      .filter(({lines}) => lines.length > 0);
    return lists.length === 0
      ? nothing
      : factList(lists.map(({title, lines}) => [title, lines.map((line) => html`<div>${sentence(line.message)}</div>`)]));
  }
}
customElements.define('key-retirement', KeyRetirement);
