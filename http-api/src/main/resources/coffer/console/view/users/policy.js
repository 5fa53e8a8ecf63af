/** A managed policy: its text, and who has it. */

import {html, nothing} from 'lit';
import {iam, iamList} from '../../api/iam.js';
import {all, first, text} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import {confirmDanger} from '../../ui/dialog.js';
import {notify} from '../../ui/notify.js';
import {View} from '../../ui/view.js';
import {editDocument} from './document.js';
import {KINDS, layOut} from './kinds.js';

/** IAM keeps so many versions of a policy. */
const VERSIONS_MAX = 5;

class ManagedPolicyView extends View {
  static properties = {document: {state: true}, holders: {state: true}};

  constructor() {
    super();
    this.document = '';
    /** @type {{tab: string, name: string}[]} */
    this.holders = [];
  }

  get arn() {
    return this.route.parts[2] ?? '';
  }

  get name() {
    return this.arn.slice(this.arn.lastIndexOf('/') + 1);
  }

  async load() {
    const PolicyArn = this.arn;
    const policy = first(await iam('GetPolicy', {PolicyArn}), 'Policy');
    const VersionId = text(policy, 'DefaultVersionId');
    const version = await iam('GetPolicyVersion', {PolicyArn, VersionId});
    const holders = await iam('ListEntitiesForPolicy', {PolicyArn});
    this.document = layOut(text(version, 'PolicyVersion/Document'));
    this.holders = Object.entries(KINDS).flatMap(([tab, {name}]) =>
      all(first(holders, `Policy${name}s`), 'member').map((one) => ({
        tab,
        name: text(one, `${name}Name`),
      })),
    );
  }

  async edit() {
    const PolicyArn = this.arn;
    const done = await editDocument({
      title: this.name,
      text: this.document,
      save: async (PolicyDocument) => {
        const versions = await iamList('ListPolicyVersions', 'Versions', {PolicyArn});
        const old = versions.filter((one) => text(one, 'IsDefaultVersion') !== 'true');
        if (versions.length >= VERSIONS_MAX) {
          const VersionId = text(old[old.length - 1], 'VersionId');
          await iam('DeletePolicyVersion', {PolicyArn, VersionId});
        }
        await iam('CreatePolicyVersion', {PolicyArn, PolicyDocument, SetAsDefault: true});
      },
    });
    if (done) {
      notify('Policy saved.');
      await this.reload();
    }
  }

  async delete() {
    const PolicyArn = this.arn;
    const done = await confirmDanger({
      title: 'Delete policy',
      text: html`<strong class="verbatim">${this.name}</strong> will be deleted. Detach it from all users, groups and roles first.`,
      action: 'Delete policy',
      submit: async () => {
        for (const version of await iamList('ListPolicyVersions', 'Versions', {PolicyArn})) {
          if (text(version, 'IsDefaultVersion') !== 'true') {
            await iam('DeletePolicyVersion', {PolicyArn, VersionId: text(version, 'VersionId')});
          }
        }
        await iam('DeletePolicy', {PolicyArn});
      },
    });
    if (done) {
      notify(`${this.name} deleted.`);
      location.hash = address(['users'], {tab: 'policy'});
    }
  }

  render() {
    const ofAws = this.arn.startsWith('arn:aws:iam::aws:');
    return html`<nav class="trail" aria-label="Breadcrumbs">
        <a href=${address(['users'], {tab: 'policy'})}>Policies</a>
      </nav>
      <div class="title">
        <h1 class="verbatim">${this.name}</h1>
        ${ofAws
          ? html`<span class="badge">AWS managed, read-only</span>`
          : html`<button @click=${this.edit}>Edit policy</button>
              <button @click=${this.delete}>Delete policy</button>`}
      </div>
      ${this.problem()}
      ${this.document
        ? html`<section class="panel" aria-label="Attached to">
              <header><h2>Attached to</h2></header>
              <div>
                ${this.holders.length === 0
                  ? html`<p class="faint">Not attached. Attach it on the page of a user, group or role.</p>`
                  : html`<ul class="plain chips">
                      ${this.holders.map(
                        ({tab, name}) =>
                          html`<li><a class="verbatim" href=${address(['users', tab, name])}>${name}</a></li>`,
                      )}
                    </ul>`}
              </div>
            </section>
            <section class="panel" aria-label="Policy">
              <header><h2>Policy</h2></header>
              <div><pre class="verbatim">${this.document}</pre></div>
            </section>`
        : nothing}`;
  }
}
customElements.define('managed-policy-view', ManagedPolicyView);
