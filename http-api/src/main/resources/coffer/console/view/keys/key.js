/** A KMS key: what it is, its names, rotation, buckets, policy and grants. */

import {html, nothing} from 'lit';
import {kms, kmsList} from '../../api/kms.js';
import {address} from '../../ui/address.js';
import {copyButton} from '../../ui/copy.js';
import {openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {dateTime} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {View} from '../../ui/view.js';
import './buckets.js';
import './dependents.js';
import './policy.js';
import './retirement.js';
import {rotationPanel} from './rotation.js';
import {aliasName, millis, stateBadge, use} from './words.js';

/** @typedef {import('./words.js').KeyMetadata} KeyMetadata */

const WAITING_DAYS = {min: 7, max: 30};

/**
 * The answer of a call that may be refused without harm to the rest of the page.
 *
 * @typedef {{value?: any, error?: unknown}} Outcome
 */

/** @param {Promise<any>} call @returns {Promise<Outcome>} */
function outcome(call) {
  return call.then(
    (value) => ({value}),
    (error) => ({error}),
  );
}

class KeyView extends View {
  static properties = {
    key: {state: true},
    aliases: {state: true},
    rotation: {state: true},
    rotations: {state: true},
    usage: {state: true},
    grants: {state: true},
  };

  constructor() {
    super();
    /** @type {KeyMetadata | undefined} */
    this.key = undefined;
    /** @type {string[]} */
    this.aliases = [];
    /** @type {Outcome} */
    this.rotation = {};
    /** @type {Outcome} */
    this.rotations = {};
    /** @type {Outcome} */
    this.usage = {};
    /** @type {Outcome} */
    this.grants = {};
  }

  get id() {
    return this.route.parts[1];
  }

  async load() {
    const KeyId = this.id;
    const {KeyMetadata} = await kms('DescribeKey', {KeyId});
    const symmetric = KeyMetadata.KeySpec === 'SYMMETRIC_DEFAULT';
    const [aliases, rotation, rotations, usage, grants] = await Promise.all([
      outcome(kmsList('ListAliases', 'Aliases', {KeyId})),
      symmetric ? outcome(kms('GetKeyRotationStatus', {KeyId})) : {},
      symmetric ? outcome(kmsList('ListKeyRotations', 'Rotations', {KeyId})) : {},
      outcome(kms('GetKeyLastUsage', {KeyId})),
      outcome(kmsList('ListGrants', 'Grants', {KeyId})),
    ]);
    this.aliases = (aliases.value ?? []).map((/** @type {any} */ {AliasName}) => AliasName);
    Object.assign(this, {rotation, rotations, usage, grants});
    this.key = KeyMetadata;
  }

  get title() {
    return this.aliases.length > 0 ? this.aliases.map(aliasName).join(', ') : this.id;
  }

  /** @param {string} operation @param {Record<string, unknown>} input @param {string} done */
  async change(operation, input, done) {
    try {
      await kms(operation, input);
      notify(done);
      await this.reload();
    } catch (error) {
      this.error = error;
    }
  }

  async disable() {
    const done = await openDialog({
      title: 'Disable key',
      action: 'Disable key',
      danger: true,
      content: () =>
        html`<p>Data encrypted with this key cannot be read or written until you enable it again.</p>
          ${this.dependents()}`,
      submit: () => kms('DisableKey', {KeyId: this.id}),
    });
    if (done) {
      notify('Key disabled.');
      await this.reload();
    }
  }

  async scheduleDeletion() {
    const done = await openDialog({
      title: 'Schedule deletion',
      action: 'Schedule deletion',
      danger: true,
      content: () =>
        html`<p>
            The key stops working within seconds. After the waiting period it is destroyed, and
            <strong>what it encrypted can never be read again</strong>. Until then you can cancel.
          </p>
          ${this.dependents()}
          <label class="field">
            <span>Waiting period in days</span>
            <input
              type="number"
              name="days"
              required
              min=${WAITING_DAYS.min}
              max=${WAITING_DAYS.max}
              value=${WAITING_DAYS.max}
            />
          </label>
          <label class="field">
            <span>Type <strong class="verbatim">${this.title}</strong> to confirm</span>
            <input name="typed" autocomplete="off" spellcheck="false" required />
          </label>`,
      submit: async (data) => {
        if (data.get('typed') !== this.title) {
          throw new Error(`Type ${this.title} exactly.`);
        }
        const PendingWindowInDays = Number(data.get('days'));
        await kms('ScheduleKeyDeletion', {KeyId: this.id, PendingWindowInDays});
      },
    });
    if (done) {
      notify('Deletion scheduled.');
      await this.reload();
    }
  }

  /** The buckets that depend on the key, and its last use. */
  dependents() {
    const used = this.usage.value?.KeyLastUsage?.Timestamp;
    return html`<section>
      <h3>Buckets that depend on it</h3>
      <key-buckets .names=${this.names}></key-buckets>
      <p class="faint">
        ${used ? `Last used ${dateTime(millis(used))}. ` : ''}Individual objects in any bucket may also use it.
      </p>
      <key-dependents .arn=${this.key?.Arn}></key-dependents>
    </section>`;
  }

  get names() {
    return [this.id, this.key?.Arn ?? '', ...this.aliases, ...this.aliases.map((name) => this.arnOf(name))];
  }

  /** @param {string} alias */
  arnOf(alias) {
    return (this.key?.Arn ?? '').replace(/key\/[^/]*$/, alias);
  }

  async addAlias() {
    const done = await openDialog({
      title: 'Add alias',
      action: 'Add alias',
      content: () =>
        html`<label class="field">
          <span>Alias</span>
          <input name="alias" required autofocus spellcheck="false" autocomplete="off" maxlength="250" />
          <span class="faint">Letters, digits, / _ -</span>
        </label>`,
      submit: (data) =>
        kms('CreateAlias', {AliasName: `alias/${data.get('alias')}`, TargetKeyId: this.id}),
    });
    if (done) {
      await this.reload();
    }
  }

  async describe() {
    const done = await openDialog({
      title: 'Description',
      action: 'Save changes',
      content: () =>
        html`<label class="field">
          <span>Description</span>
          <input name="text" autofocus maxlength="8192" value=${this.key?.Description ?? ''} />
        </label>`,
      submit: (data) =>
        kms('UpdateKeyDescription', {KeyId: this.id, Description: data.get('text')}),
    });
    if (done) {
      await this.reload();
    }
  }

  render() {
    const {key} = this;
    return html`<nav class="trail" aria-label="Breadcrumbs">
        <a href=${address(['keys'])}>Keys</a>
      </nav>
      <div class="title">
        <h1 class="verbatim">${this.title}</h1>
        ${key ? html`${stateBadge(key.KeyState)} ${this.buttons(key)}` : nothing}
      </div>
      ${this.problem()} ${key ? this.panels(key) : nothing}`;
  }

  /** @param {KeyMetadata} key */
  buttons(key) {
    const KeyId = this.id;
    if (key.KeyManager === 'AWS') {
      return html`<span class="badge">Managed by Coffer</span>`;
    }
    if (key.KeyState === 'PendingDeletion') {
      const cancel = () =>
        this.change('CancelKeyDeletion', {KeyId}, 'Deletion cancelled. Enable the key to use it.');
      return html`<button class="primary" @click=${cancel}>Cancel deletion</button>`;
    }
    return html`${key.KeyState === 'Disabled'
        ? html`<button
            class="primary"
            @click=${() => this.change('EnableKey', {KeyId}, 'Key enabled.')}
          >
            Enable
          </button>`
        : nothing}
      ${key.KeyState === 'Enabled' ? html`<button @click=${this.disable}>Disable</button>` : nothing}
      <button @click=${this.scheduleDeletion}>Schedule deletion</button>`;
  }

  /** @param {KeyMetadata} key */
  panels(key) {
    const managed = key.KeyManager === 'AWS';
    return html`${key.KeyState === 'PendingDeletion'
        ? html`<div class="notice warning">
            <div>
              <p><strong>This key will be destroyed on ${dateTime(millis(key.DeletionDate))}.</strong></p>
              <p>Data encrypted with it is unreadable now, and will be lost permanently then.</p>
            </div>
          </div>
          ${key.KeySpec === 'SYMMETRIC_DEFAULT' ? html`<key-dependents .arn=${key.Arn} eager></key-dependents>` : nothing}`
        : nothing}
      ${this.general(key, managed)} ${this.aliasPanel(managed)}
      ${key.KeySpec === 'SYMMETRIC_DEFAULT'
        ? html`${rotationPanel(key, this.rotation, this.rotations, () => this.reload())}
            <section class="panel" aria-label="Buckets">
              <header><h2>Buckets</h2></header>
              <div>
                <key-buckets .names=${this.names}></key-buckets>
                ${key.KeyState === 'PendingDeletion' ? nothing : html`<key-dependents .arn=${key.Arn}></key-dependents>`}
              </div>
            </section>
            <key-retirement .arn=${key.Arn} @retired=${() => this.reload()}></key-retirement>`
        : nothing}
      <key-policy .key=${this.id} ?fixed=${managed}></key-policy>
      ${this.grantPanel()}`;
  }

  /** @param {KeyMetadata} key @param {boolean} managed */
  general(key, managed) {
    const usage = this.usage.value?.KeyLastUsage;
    return html`<section class="panel" aria-label="Overview">
      <header>
        <h2>Overview</h2>
        ${managed ? nothing : html`<button @click=${this.describe}>Edit description</button>`}
      </header>
      <div>
        <dl class="facts">
          ${key.Description
            ? html`<dt>Description</dt>
                <dd class="verbatim">${key.Description}</dd>`
            : nothing}
          <dt>ARN</dt>
          <dd><span class="verbatim">${key.Arn}</span> ${copyButton(key.Arn, 'ARN')}</dd>
          <dt>Usage</dt>
          <dd>${use(key)}</dd>
          <dt>Spec</dt>
          <dd>${key.KeySpec}${key.Origin === 'EXTERNAL' ? ', imported key material' : ''}</dd>
          <dt>Created</dt>
          <dd>${dateTime(millis(key.CreationDate))}</dd>
          <dt>Last used</dt>
          <dd>
            ${usage?.Timestamp ? `${dateTime(millis(usage.Timestamp))} (${usage.Operation})` : 'No recorded use'}
          </dd>
        </dl>
      </div>
    </section>`;
  }

  /** @param {boolean} managed */
  aliasPanel(managed) {
    return html`<section class="panel" aria-label="Aliases">
      <header>
        <h2>Aliases</h2>
        ${managed ? nothing : html`<button @click=${this.addAlias}>Add alias</button>`}
      </header>
      <div>
        ${this.aliases.length === 0
          ? html`<p class="faint">None. An alias is a name that can point to another key later.</p>`
          : html`<ul class="plain rows">
              ${this.aliases.map(
                (AliasName) =>
                  html`<li>
                    <span class="verbatim">${AliasName}</span>
                    ${managed
                      ? nothing
                      : html`<button
                          class="quiet"
                          aria-label="Delete ${AliasName}"
                          @click=${() => this.change('DeleteAlias', {AliasName}, `${AliasName} deleted.`)}
                        >
                          Delete
                        </button>`}
                  </li>`,
              )}
            </ul>`}
      </div>
    </section>`;
  }

  grantPanel() {
    const grants = /** @type {any[]} */ (this.grants.value ?? []);
    return html`<section class="panel" aria-label="Grants">
      <header><h2>Grants</h2></header>
      <div>
        ${errorBox(this.grants.error)}
        ${grants.length === 0
          ? html`<p class="faint">
              None. Applications create grants to let others use the key temporarily, in addition to its policy.
            </p>`
          : html`<ul class="plain rows">
              ${grants.map(
                ({GrantId, GranteePrincipal, Operations, Name}) =>
                  html`<li>
                    <span>
                      <span class="verbatim">${GranteePrincipal}</span><br />
                      <span class="faint">${Name ? `${Name}: ` : ''}${Operations.join(', ')}</span>
                    </span>
                    <button
                      class="quiet"
                      aria-label="Revoke the grant of ${GranteePrincipal}"
                      @click=${() =>
                        this.change('RevokeGrant', {KeyId: this.id, GrantId}, 'Grant revoked.')}
                    >
                      Revoke
                    </button>
                  </li>`,
              )}
            </ul>`}
      </div>
    </section>`;
  }
}
customElements.define('key-view', KeyView);
