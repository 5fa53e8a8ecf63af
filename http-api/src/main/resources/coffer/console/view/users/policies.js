/** The policies of a user, group or role. */

import {html, nothing} from 'lit';
import {iam, iamList} from '../../api/iam.js';
import {text} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import {openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {notify} from '../../ui/notify.js';
import {PageElement} from '../../ui/view.js';
import {editDocument} from './document.js';
import {KINDS, layOut, named} from './kinds.js';

class IdentityPolicies extends PageElement {
  static properties = {
    kind: {},
    name: {},
    attached: {state: true},
    inline: {state: true},
    error: {state: true},
  };

  constructor() {
    super();
    this.kind = 'user';
    this.name = '';
    /** @type {{name: string, arn: string}[]} */
    this.attached = [];
    /** @type {string[]} */
    this.inline = [];
    /** @type {unknown} */
    this.error = undefined;
  }

  get of() {
    return KINDS[this.kind];
  }

  get parameters() {
    return named(this.of, this.name);
  }

  /** @param {import('lit').PropertyValues} changed */
  willUpdate(changed) {
    if (changed.has('name')) {
      void this.load();
    }
  }

  async load() {
    this.error = undefined;
    try {
      const [attached, inline] = await Promise.all([
        iamList(`ListAttached${this.of.name}Policies`, 'AttachedPolicies', this.parameters),
        iamList(`List${this.of.name}Policies`, 'PolicyNames', this.parameters),
      ]);
      this.attached = attached.map((one) => ({name: text(one, 'PolicyName'), arn: text(one, 'PolicyArn')}));
      this.inline = inline.map((one) => one.textContent ?? '');
    } catch (error) {
      this.error = error;
    }
  }

  /** @param {string} operation such as `Attach`, before `UserPolicy` @param {Record<string, string>} parameters @param {string} done */
  async change(operation, parameters, done) {
    try {
      await iam(`${operation}${this.of.name}Policy`, {...this.parameters, ...parameters});
      notify(done);
      await this.load();
    } catch (error) {
      this.error = error;
    }
  }

  async attach() {
    const policies = await iamList('ListPolicies', 'Policies').catch(() => []);
    const done = await openDialog({
      title: 'Attach policy',
      action: 'Attach policy',
      content: () =>
        html`<label class="field">
          <span>Managed policy</span>
          <select name="arn" required>
            ${policies.map((one) => html`<option value=${text(one, 'Arn')}>${text(one, 'PolicyName')}</option>`)}
          </select>
        </label>`,
      submit: (data) =>
        iam(`Attach${this.of.name}Policy`, {...this.parameters, PolicyArn: String(data.get('arn'))}),
    });
    if (done) {
      await this.load();
    }
  }

  /** @param {string} [PolicyName] */
  async edit(PolicyName) {
    const {name} = this.of;
    try {
      const stored = PolicyName
        ? await iam(`Get${name}Policy`, {...this.parameters, PolicyName})
        : undefined;
      const done = await editDocument({
        title: PolicyName ?? 'Create inline policy',
        text: stored && layOut(text(stored, 'PolicyDocument')),
        save: (PolicyDocument, typed) =>
          iam(`Put${name}Policy`, {
            ...this.parameters,
            PolicyName: PolicyName ?? typed,
            PolicyDocument,
          }),
      });
      if (done) {
        notify('Policy saved.');
        await this.load();
      }
    } catch (error) {
      this.error = error;
    }
  }

  render() {
    return html`<section class="panel" aria-label="Policies">
      <header>
        <h2>Policies</h2>
        <button @click=${this.attach}>Attach policy</button>
        <button @click=${() => this.edit()}>Create inline policy</button>
      </header>
      <div>
        ${errorBox(this.error)}
        ${this.attached.length + this.inline.length === 0
          ? html`<p class="faint">
              None. Attach a managed policy, which many can share, or write one for this ${this.of.noun} alone.
            </p>`
          : nothing}
        <ul class="plain rows">
          ${this.attached.map(
            ({name, arn}) =>
              html`<li>
                <a class="verbatim" href=${address(['users', 'policy', arn])}>${name}</a>
                <button
                  class="quiet"
                  aria-label="Detach ${name}"
                  @click=${() => this.change('Detach', {PolicyArn: arn}, `${name} detached.`)}
                >
                  Detach
                </button>
              </li>`,
          )}
          ${this.inline.map(
            (name) =>
              html`<li>
                <span><span class="verbatim">${name}</span> <span class="badge">inline</span></span>
                <button class="quiet" aria-label="Edit ${name}" @click=${() => this.edit(name)}>Edit</button>
                <button
                  class="quiet"
                  aria-label="Delete ${name}"
                  @click=${() => this.change('Delete', {PolicyName: name}, `${name} deleted.`)}
                >
                  Delete
                </button>
              </li>`,
          )}
        </ul>
      </div>
    </section>`;
  }
}
customElements.define('identity-policies', IdentityPolicies);
