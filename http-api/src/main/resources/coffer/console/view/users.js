/** The lists of users, groups, roles and managed policies. */

import {html, nothing} from 'lit';
import {iam, iamList} from '../api/iam.js';
import {session} from '../api/session.js';
import {text} from '../api/xml.js';
import {address} from '../ui/address.js';
import {openDialog} from '../ui/dialog.js';
import {dateTime} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import {searchField} from '../ui/search.js';
import '../ui/table.js';
import {emptyState, View} from '../ui/view.js';
import {editDocument} from './users/document.js';
import {KINDS, named} from './users/kinds.js';

/** @typedef {{name: string, link: string[], created: string, detail: string}} Row */

const POLICY = {
  name: 'Policy',
  title: 'Policies',
  noun: 'policy',
  about: 'A managed policy says what is allowed or denied, and is attached to any number of users, groups and roles.',
};
/** @type {Record<string, import('./users/kinds.js').Kind>} */
const TABS = {...KINDS, policy: POLICY};

class UsersView extends View {
  static properties = {rows: {state: true}, filter: {state: true}};

  constructor() {
    super();
    /** @type {Row[]} */
    this.rows = [];
    this.filter = '';
  }

  get tab() {
    const tab = this.route.parameters.get('tab') ?? '';
    return tab in TABS ? tab : 'user';
  }

  async load() {
    const {tab} = this;
    this.rows = [];
    const kind = TABS[tab];
    const found = await iamList(`List${kind.title}`, kind.title);
    if (tab !== this.tab) {
      return;
    }
    this.rows = found.map((one) => {
      const name = text(one, `${kind.name}Name`);
      const arn = text(one, 'Arn');
      return {
        name,
        link: ['users', tab, tab === 'policy' ? arn : name],
        created: text(one, 'CreateDate'),
        detail: tab === 'policy' ? attached(Number(text(one, 'AttachmentCount'))) : arn,
      };
    });
  }

  async create() {
    const {tab} = this;
    const kind = TABS[tab];
    let name = '';
    const done =
      tab === 'policy'
        ? await editDocument({
            title: 'Create policy',
            save: async (PolicyDocument, PolicyName) => {
              await iam('CreatePolicy', {PolicyName, PolicyDocument});
            },
          })
        : await openDialog({
            title: `Create ${kind.noun}`,
            action: `Create ${kind.noun}`,
            content: () =>
              html`<p class="faint">${kind.about}</p>
                <label class="field">
                  <span>Name</span>
                  <input name="name" required autofocus spellcheck="false" autocomplete="off" maxlength="128" />
                </label>
                ${tab === 'role' ? trustField() : nothing}`,
            submit: async (data) => {
              name = String(data.get('name'));
              await iam(`Create${kind.name}`, {
                ...named(kind, name),
                AssumeRolePolicyDocument: data.has('trust') ? String(data.get('trust')) : undefined,
              });
            },
          });
    if (done && name) {
      location.hash = address(['users', tab, name]);
    } else if (done) {
      await this.reload();
    }
  }

  render() {
    const kind = TABS[this.tab];
    const filter = this.filter.toLowerCase();
    const shown = this.rows.filter(({name}) => name.toLowerCase().includes(filter));
    const create = html`<button class="primary" @click=${this.create}>
      ${icon('plus')} Create ${kind.noun}
    </button>`;
    return html`<div class="title">
        <h1>Users</h1>
        ${this.rows.length > 0
          ? html`${searchField({
              label: 'Find by name',
              placeholder: 'Find by name',
              typed: (text) => (this.filter = text.trim()),
            })}
            ${create}`
          : nothing}
      </div>
      <nav class="tabs" aria-label="Identity types">
        ${Object.entries(TABS).map(
          ([tab, {title}]) =>
            html`<a
              href=${address(['users'], {tab})}
              aria-current=${tab === this.tab ? 'page' : 'false'}
              >${title}</a
            >`,
        )}
      </nav>
      ${this.problem()}
      ${this.rows.length > 0
        ? html`<data-table label=${kind.title} .columns=${COLUMNS} .rows=${shown}></data-table>`
        : this.loading || this.error
          ? nothing
          : emptyState(`No ${kind.title.toLowerCase()} yet`, kind.about, create)}`;
  }
}
customElements.define('users-view', UsersView);

/** @type {import('../ui/table.js').Column<Row>[]} */
const COLUMNS = [
  {
    label: 'Name',
    style: 'main',
    cell: ({name, link}) => html`<a class="verbatim" href=${address(link)}>${name}</a>`,
  },
  {label: '', style: 'wide', cell: ({detail}) => html`<span class="faint">${detail}</span>`},
  {label: 'Created', style: 'wide time', cell: ({created}) => dateTime(created)},
];

/** @param {number} count */
function attached(count) {
  return count === 0 ? 'not attached' : `attached to ${count}`;
}

function trustField() {
  const account = html`<span class="faint"
    >Controls who can assume the role. This example trusts everyone in the account whose own policy allows sts:AssumeRole.</span
  >`;
  return html`<label class="field">
    <span>Trust policy</span>
    <textarea class="code" name="trust" required spellcheck="false" .value=${trust()}></textarea>
    ${account}
  </label>`;
}

function trust() {
  const Principal = {AWS: `arn:aws:iam::${session.user?.account}:root`};
  const Statement = [{Effect: 'Allow', Principal, Action: 'sts:AssumeRole'}];
  return JSON.stringify({Version: '2012-10-17', Statement}, null, 2);
}
