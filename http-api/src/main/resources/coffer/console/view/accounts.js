/** The list of accounts, for the operator. */

import {html} from 'lit';
import {listAccounts} from '../api/accounts.js';
import {address} from '../ui/address.js';
import {bytes, number} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import {searchField} from '../ui/search.js';
import '../ui/table.js';
import {View} from '../ui/view.js';
import {limitText, share, statusBadge} from './accounts/amounts.js';
import {createAccount} from './accounts/dialogs.js';

/** @typedef {import('../api/accounts.js').Account} Account */

/** @type {import('../ui/table.js').Column<Account>[]} */
const COLUMNS = [
  {
    label: 'Name',
    style: 'main',
    cell: ({id, name, origin}) =>
      html`${icon('accounts')}<a href=${address(['accounts', id])}
          >${name || (origin === 'Operator' ? 'Operator' : id)}</a
        >`,
  },
  {label: 'ID', style: 'wide', cell: ({id}) => html`<span class="verbatim">${id}</span>`},
  {label: 'Status', cell: statusBadge},
  {label: 'Size', style: 'number', cell: ({use, quota}) => share(use.bytes, quota.bytes, bytes)},
  {label: 'Objects', style: 'wide number', cell: ({use, quota}) => share(use.objects, quota.objects, number)},
  {label: 'Limit', style: 'wide', cell: ({limit}) => limitText(limit)},
];

class AccountsView extends View {
  static properties = {accounts: {state: true}, filter: {state: true}};

  constructor() {
    super();
    /** @type {Account[]} */
    this.accounts = [];
    this.filter = '';
  }

  async load() {
    this.accounts = (await listAccounts()).sort((one, other) => one.name.localeCompare(other.name));
  }

  async create() {
    const id = await createAccount();
    if (id) {
      location.hash = address(['accounts', id]);
    }
  }

  render() {
    if (this.accounts.length === 0) {
      return html`<div class="title"><h1>Accounts</h1></div>
        ${this.problem()}`;
    }
    const shown = this.accounts.filter(({id, name}) => id.includes(this.filter) || name.includes(this.filter));
    return html`<div class="title">
        <h1>Accounts</h1>
        ${searchField({
          label: 'Find accounts by name or ID',
          placeholder: 'Find by name or ID',
          typed: (text) => (this.filter = text.trim().toLowerCase()),
        })}
        <button class="primary" @click=${this.create}>${icon('plus')} Create account</button>
      </div>
      ${this.problem()}
      <data-table label="Accounts" .columns=${COLUMNS} .rows=${shown}></data-table>`;
  }
}
customElements.define('accounts-view', AccountsView);
