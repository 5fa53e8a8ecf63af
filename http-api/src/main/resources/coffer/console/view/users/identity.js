/** A user, group or role: access keys, groups, policies and what they allow. */

import {html, nothing} from 'lit';
import {iam, iamList} from '../../api/iam.js';
import {first, text} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import {copyButton} from '../../ui/copy.js';
import {confirmDanger} from '../../ui/dialog.js';
import {dateTime} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {View} from '../../ui/view.js';
import './access-check.js';
import './access-keys.js';
import {editDocument} from './document.js';
import {KINDS, layOut, named} from './kinds.js';
import './membership.js';
import './policies.js';

class IdentityView extends View {
  static properties = {found: {state: true}};

  constructor() {
    super();
    /** @type {Element | undefined} */
    this.found = undefined;
  }

  get tab() {
    return this.route.parts[1] in KINDS ? this.route.parts[1] : 'user';
  }

  get kind() {
    return KINDS[this.tab];
  }

  get name() {
    return this.route.parts[2] ?? '';
  }

  async load() {
    this.found = undefined;
    const {kind} = this;
    this.found = first(await iam(`Get${kind.name}`, named(kind, this.name)), kind.name);
  }

  async delete() {
    const {kind, name, tab} = this;
    const done = await confirmDanger({
      title: `Delete ${kind.noun}`,
      text: html`<strong class="verbatim">${name}</strong> will be deleted, with its
        ${tab === 'user' ? 'access keys and ' : ''}inline policies. This cannot be undone.`,
      action: `Delete ${kind.noun}`,
      type: name,
      submit: () => remove(tab, name),
    });
    if (done) {
      notify(`${name} deleted.`);
      location.hash = address(['users'], {tab});
    }
  }

  /** @param {string} stored */
  async editTrust(stored) {
    const done = await editDocument({
      title: 'Trust policy',
      text: layOut(stored),
      save: (PolicyDocument) => iam('UpdateAssumeRolePolicy', {RoleName: this.name, PolicyDocument}),
    });
    if (done) {
      notify('Trust policy saved.');
      await this.reload();
    }
  }

  render() {
    const {found, name, kind, tab} = this;
    return html`<nav class="trail" aria-label="Breadcrumbs">
        <a href=${address(['users'], {tab})}>${kind.title}</a>
      </nav>
      <div class="title">
        <h1 class="verbatim">${name}</h1>
        ${found ? html`<button @click=${this.delete}>Delete ${kind.noun}</button>` : nothing}
      </div>
      ${this.problem()} ${found ? this.panels(found) : nothing}`;
  }

  /** @param {Element} found */
  panels(found) {
    const {name, tab} = this;
    const arn = text(found, 'Arn');
    const trust = text(found, 'AssumeRolePolicyDocument');
    return html`<dl class="facts above">
        <dt>ARN</dt>
        <dd><span class="verbatim">${arn}</span> ${copyButton(arn, 'ARN')}</dd>
        <dt>Created</dt>
        <dd>${dateTime(text(found, 'CreateDate'))}</dd>
      </dl>
      ${tab === 'user' ? html`<access-keys .user=${name}></access-keys>` : nothing}
      <identity-policies .kind=${tab} .name=${name}></identity-policies>
      ${tab === 'role' ? nothing : html`<group-membership .kind=${tab} .name=${name}></group-membership>`}
      ${trust
        ? html`<section class="panel" aria-label="Trust policy">
            <header>
              <h2>Trust policy</h2>
              <button aria-label="Edit trust policy" @click=${() => this.editTrust(trust)}>Edit</button>
            </header>
            <div>
              <p class="faint">Controls who can assume the role.</p>
              <pre class="verbatim">${layOut(trust)}</pre>
            </div>
          </section>`
        : nothing}
      <access-check .arn=${arn} .name=${name}></access-check>`;
  }
}
customElements.define('identity-view', IdentityView);

/**
 * Deletes one with all that belongs to it, as IAM deletes only what is empty.
 *
 * @param {string} tab
 * @param {string} name
 */
async function remove(tab, name) {
  const kind = KINDS[tab];
  const of = named(kind, name);
  for (const one of await iamList(`ListAttached${kind.name}Policies`, 'AttachedPolicies', of)) {
    await iam(`Detach${kind.name}Policy`, {...of, PolicyArn: text(one, 'PolicyArn')});
  }
  for (const one of await iamList(`List${kind.name}Policies`, 'PolicyNames', of)) {
    await iam(`Delete${kind.name}Policy`, {...of, PolicyName: one.textContent ?? ''});
  }
  if (tab === 'user') {
    for (const key of await iamList('ListAccessKeys', 'AccessKeyMetadata', of)) {
      await iam('DeleteAccessKey', {...of, AccessKeyId: text(key, 'AccessKeyId')});
    }
    for (const group of await iamList('ListGroupsForUser', 'Groups', of)) {
      await iam('RemoveUserFromGroup', {...of, GroupName: text(group, 'GroupName')});
    }
  }
  if (tab === 'group') {
    for (const user of await iamList('GetGroup', 'Users', of)) {
      await iam('RemoveUserFromGroup', {...of, UserName: text(user, 'UserName')});
    }
  }
  await iam(`Delete${kind.name}`, of);
}
