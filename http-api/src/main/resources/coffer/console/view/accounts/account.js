/** One account: its status, root access key, quota and limits. */

import {html, nothing} from 'lit';
import {getAccount} from '../../api/accounts.js';
import {iam} from '../../api/iam.js';
import {address} from '../../ui/address.js';
import {copyButton} from '../../ui/copy.js';
import {confirmDanger} from '../../ui/dialog.js';
import {bytes, dateTime, number} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {View} from '../../ui/view.js';
import {accountName, gauge, limitText, share, statusBadge} from './amounts.js';
import {editLimit, editQuota, replaceRootKey} from './dialogs.js';

/** @typedef {import('../../api/accounts.js').Account} Account */

class AccountView extends View {
  static properties = {account: {state: true}};

  constructor() {
    super();
    /** @type {Account | undefined} */
    this.account = undefined;
  }

  async load() {
    this.account = await getAccount(this.route.parts[1]);
  }

  /** @param {Promise<boolean>} change whether something was changed @param {string} note */
  async report(change, note) {
    try {
      if (await change) {
        notify(note);
        await this.reload();
      }
    } catch (error) {
      this.error = error;
    }
  }

  /** @param {Account} account */
  suspend(account) {
    const asked = confirmDanger({
      title: 'Suspend account',
      text: html`All credentials of <strong>${accountName(account)}</strong> are refused, and nobody can use its
        buckets, until you resume it. Its data is kept.`,
      action: 'Suspend account',
      submit: () => iam('SuspendAccount', {AccountId: account.id}),
    });
    return this.report(asked, 'Account suspended.');
  }

  /** @param {Account} account */
  resume({id}) {
    return this.report(iam('ResumeAccount', {AccountId: id}).then(() => true), 'Account resumed.');
  }

  /** @param {Account} account */
  async delete(account) {
    const done = await confirmDanger({
      title: 'Delete account',
      text: 'Its users, roles, policies and access keys are deleted for good. It must have no buckets left.',
      action: 'Delete account',
      type: accountName(account),
      submit: () => iam('DeleteAccount', {AccountId: account.id}),
    });
    if (done) {
      notify('Account deleted.');
      location.hash = address(['accounts']);
    }
  }

  render() {
    const account = this.account;
    return html`<nav class="trail" aria-label="Breadcrumbs"><a href=${address(['accounts'])}>Accounts</a></nav>
      <div class="title">
        <h1>${account ? accountName(account) : this.route.parts[1]}</h1>
        ${account && account.origin !== 'Operator' ? this.actions(account) : nothing}
      </div>
      ${this.problem()} ${account ? [this.facts(account), this.quota(account), this.limits(account)] : nothing}`;
  }

  /** @param {Account} account */
  actions(account) {
    return account.active
      ? html`<button @click=${() => this.suspend(account)}>Suspend</button>`
      : html`<button @click=${() => this.resume(account)}>Resume</button>
          <button @click=${() => this.delete(account)}>Delete</button>`;
  }

  /** @param {Account} account */
  facts(account) {
    const {id, created, rootKeyId, origin} = account;
    return html`<dl class="facts above">
      <dt>ID</dt>
      <dd><span class="verbatim">${id}</span> ${copyButton(id, 'ID')}</dd>
      <dt>Status</dt>
      <dd>${statusBadge(account)}</dd>
      ${origin === 'API'
        ? html`<dt>Created</dt>
            <dd>${dateTime(created)}</dd>
            <dt>Root access key</dt>
            <dd>
              <span class="verbatim">${rootKeyId}</span>
              <button class="quiet" @click=${() => this.report(replaceRootKey(account), 'Key replaced.')}>
                Replace
              </button>
            </dd>`
        : html`<dt>Defined in</dt>
            <dd>The configuration of the nodes${origin === 'Operator' ? ', as the operator’s account' : ''}</dd>`}
    </dl>`;
  }

  /** @param {Account} account */
  quota(account) {
    const {use, quota} = account;
    return html`<section class="panel" aria-label="Use and quota">
      <header>
        <h2>Use and quota</h2>
        <button aria-label="Edit quota" @click=${() => this.report(editQuota(account), 'Quota saved.')}>Edit</button>
      </header>
      <div>
        <dl class="facts">
          <dt>Size</dt>
          <dd>${share(use.bytes, quota.bytes, bytes)} ${gauge('Size', use.bytes, quota.bytes)}</dd>
          <dt>Objects</dt>
          <dd>${share(use.objects, quota.objects, number)} ${gauge('Objects', use.objects, quota.objects)}</dd>
        </dl>
      </div>
    </section>`;
  }

  /** @param {Account} account */
  limits(account) {
    /** @param {import('../../api/accounts.js').Limit} limit @param {string} [user] */
    const edit = (limit, user) => () => this.report(editLimit(account, limit, user), 'Limit saved.');
    const rows = [{user: undefined, limit: account.limit}, ...account.userLimits];
    return html`<section class="panel" aria-label="Rate limits">
      <header>
        <h2>Rate limits</h2>
        <button @click=${edit({}, '')}>Limit a user</button>
      </header>
      <div>
        <ul class="plain rows">
          ${rows.map(
            ({user, limit}) =>
              html`<li>
                <span>${user ? `User ${user}` : 'Whole account'}: <strong>${limitText(limit)}</strong></span>
                <button class="quiet" aria-label="Edit limit of ${user ?? 'the account'}" @click=${edit(limit, user)}>
                  Edit
                </button>
              </li>`,
          )}
        </ul>
      </div>
    </section>`;
  }
}
customElements.define('account-view', AccountView);
