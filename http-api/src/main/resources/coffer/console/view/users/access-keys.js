/** The access keys of a user. */

import {html, nothing} from 'lit';
import {iam, iamList} from '../../api/iam.js';
import {Lazy} from '../../api/lazy.js';
import {first, text} from '../../api/xml.js';
import {copyButton} from '../../ui/copy.js';
import {confirmDanger, openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {dateTime} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {PageElement} from '../../ui/view.js';

class AccessKeys extends PageElement {
  static properties = {user: {}, keys: {state: true}, error: {state: true}};

  constructor() {
    super();
    this.user = '';
    /** @type {Element[] | undefined} */
    this.keys = undefined;
    /** @type {unknown} */
    this.error = undefined;
    this.uses = this.newUses();
  }

  /** @returns {Lazy<string>} */
  newUses() {
    return new Lazy(
      async (AccessKeyId) =>
        text(await iam('GetAccessKeyLastUsed', {AccessKeyId}), 'AccessKeyLastUsed/LastUsedDate'),
      () => this.requestUpdate(),
    );
  }

  /** @param {import('lit').PropertyValues} changed */
  willUpdate(changed) {
    if (changed.has('user')) {
      void this.load();
    }
  }

  async load() {
    this.error = undefined;
    try {
      this.uses = this.newUses();
      this.keys = await iamList('ListAccessKeys', 'AccessKeyMetadata', {UserName: this.user});
    } catch (error) {
      this.error = error;
    }
  }

  /** The secret is in the answer and nowhere else: it is shown until the dialog is closed. */
  async create() {
    try {
      const created = first(await iam('CreateAccessKey', {UserName: this.user}), 'AccessKey');
      const id = text(created, 'AccessKeyId');
      const secret = text(created, 'SecretAccessKey');
      void this.load();
      await openDialog({
        title: 'Access key',
        content: () =>
          html`<p>Copy the secret access key now. <strong>It is not shown again.</strong></p>
            <dl class="facts">
              <dt>Access key ID</dt>
              <dd><span class="verbatim">${id}</span> ${copyButton(id, 'Access key ID')}</dd>
              <dt>Secret access key</dt>
              <dd><span class="verbatim">${secret}</span> ${copyButton(secret, 'Secret access key')}</dd>
            </dl>`,
      });
    } catch (error) {
      this.error = error;
    }
  }

  /** @param {string} AccessKeyId @param {string} Status */
  async change(AccessKeyId, Status) {
    try {
      await iam('UpdateAccessKey', {UserName: this.user, AccessKeyId, Status});
      await this.load();
    } catch (error) {
      this.error = error;
    }
  }

  /** @param {string} AccessKeyId */
  async delete(AccessKeyId) {
    const done = await confirmDanger({
      title: 'Delete access key',
      text: html`Anyone who uses <strong class="verbatim">${AccessKeyId}</strong> loses access. If you are
        not sure that it is unused, deactivate it first.`,
      action: 'Delete access key',
      submit: () => iam('DeleteAccessKey', {UserName: this.user, AccessKeyId}),
    });
    if (done) {
      notify('Access key deleted.');
      await this.load();
    }
  }

  /** @param {string} encoded as the API returns a policy */
  async showPolicy(encoded) {
    const json = JSON.stringify(JSON.parse(decodeURIComponent(encoded)), null, 2);
    await openDialog({
      title: 'Policy of the access key',
      content: () =>
        html`<p>A request with this key must be allowed both by this policy and by those of the user.</p>
          <pre>${json}</pre>`,
    });
  }

  render() {
    const keys = this.keys ?? [];
    return html`<section class="panel" aria-label="Access keys">
      <header>
        <h2>Access keys</h2>
        <button @click=${this.create}>Create access key</button>
      </header>
      <div>
        ${errorBox(this.error)}
        ${this.keys && keys.length === 0
          ? html`<p class="faint">None. With an access key the user can sign in here, and applications can sign requests as this user.</p>`
          : nothing}
        <ul class="plain rows">
          ${keys.map((key) => this.row(key))}
        </ul>
      </div>
    </section>`;
  }

  /** @param {Element} key */
  row(key) {
    const id = text(key, 'AccessKeyId');
    const active = text(key, 'Status') === 'Active';
    const used = this.uses.of(id);
    const expires = text(key, 'Expiration');
    const expired = expires !== '' && Date.parse(expires) <= Date.now();
    const policy = text(key, 'PolicyDocument');
    const description = text(key, 'Description');
    return html`<li>
      <span>
        <span class="verbatim">${id}</span>
        <span class="badge ${active && !expired ? 'good' : 'warning'}">
          ${expired ? 'Expired' : active ? 'Active' : 'Inactive'}
        </span>
        ${policy ? html`<span class="badge">Own policy</span>` : nothing} ${description}<br />
        <span class="faint">
          ${text(key, 'Imported') ? 'Imported' : 'Created'} ${dateTime(text(key, 'CreateDate'))},
          ${expires ? `valid until ${dateTime(expires)},` : nothing}
          ${used ? `last used ${dateTime(used)}` : 'no recorded use'}
        </span>
      </span>
      ${policy
        ? html`<button class="quiet" aria-label="Policy of ${id}" @click=${() => this.showPolicy(policy)}>Policy</button>`
        : nothing}
      <button
        class="quiet"
        aria-label="${active ? 'Deactivate' : 'Activate'} ${id}"
        @click=${() => this.change(id, active ? 'Inactive' : 'Active')}
      >
        ${active ? 'Deactivate' : 'Activate'}
      </button>
      <button class="quiet" aria-label="Delete ${id}" @click=${() => this.delete(id)}>Delete</button>
    </li>`;
  }
}
customElements.define('access-keys', AccessKeys);
