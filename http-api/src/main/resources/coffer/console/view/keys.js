/** The list of KMS keys. */

import {html} from 'lit';
import {kms, listKeys} from '../api/kms.js';
import {Lazy} from '../api/lazy.js';
import {address} from '../ui/address.js';
import {dateTime} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import {searchField} from '../ui/search.js';
import '../ui/table.js';
import {emptyState, View} from '../ui/view.js';
import {openCreateKey} from './keys/create.js';
import {aliasName, millis, stateBadge, use} from './keys/words.js';

/** @typedef {import('./keys/words.js').KeyMetadata} KeyMetadata */
/** @typedef {{id: string, names: string[]}} Key */

class KeysView extends View {
  static properties = {keys: {state: true}, filter: {state: true}};

  constructor() {
    super();
    /** @type {Key[]} */
    this.keys = [];
    this.filter = '';
    this.facts = this.newFacts();
    /** @param {(key: KeyMetadata) => unknown} show */
    const fact = (show) => (/** @type {Key} */ {id}) => {
      const known = this.facts.of(id);
      return known ? show(known) : html`<span class="faint">–</span>`;
    };
    /** @type {import('../ui/table.js').Column<Key>[]} */
    this.columns = [
      {
        label: 'Name',
        style: 'third',
        cell: ({id, names}) =>
          html`${icon('key')}<a class="verbatim" href=${address(['keys', id])}
              >${names.join(', ') || id}</a
            >`,
      },
      {label: 'State', cell: fact(({KeyState}) => stateBadge(KeyState))},
      {label: 'Usage', style: 'wide', cell: fact(use)},
      {label: 'Spec', style: 'wide', cell: fact(({KeySpec}) => KeySpec)},
      {
        label: 'Created',
        style: 'wide time',
        cell: fact(({CreationDate}) => dateTime(millis(CreationDate))),
      },
    ];
  }

  /** @returns {Lazy<KeyMetadata>} */
  newFacts() {
    return new Lazy(
      async (id) => (await kms('DescribeKey', {KeyId: id})).KeyMetadata,
      () => (this.keys = [...this.keys]),
    );
  }

  async load() {
    const keys = await listKeys();
    this.facts = this.newFacts();
    this.keys = keys
      .map(({id, aliases}) => ({id, names: aliases.map(aliasName)}))
      .sort((one, other) => (sortName(one) < sortName(other) ? -1 : 1));
  }

  async create() {
    const id = await openCreateKey();
    if (id) {
      location.hash = address(['keys', id]);
    }
  }

  render() {
    const filter = this.filter.toLowerCase();
    const shown = this.keys.filter(({id, names}) =>
      [id, ...names].some((name) => name.toLowerCase().includes(filter)),
    );
    const create = html`<button class="primary" @click=${this.create}>${icon('plus')} Create key</button>`;
    return html`<div class="title">
        <h1>Keys</h1>
        ${this.keys.length > 0
          ? html`${searchField({
              label: 'Find keys by name or ID',
              placeholder: 'Find by name or ID',
              typed: (text) => (this.filter = text.trim()),
            })}
            ${create}`
          : ''}
      </div>
      ${this.problem()}
      ${this.keys.length > 0
        ? html`<data-table label="Keys" .columns=${this.columns} .rows=${shown}></data-table>`
        : this.loading || this.error
          ? ''
          : emptyState(
              'No keys yet',
              'Objects are encrypted even without a KMS key. With your own key, you control who can read a bucket, and can make it unreadable by disabling the key.',
              create,
            )}`;
  }
}
customElements.define('keys-view', KeysView);

/** Keys with names come first. @param {Key} key */
function sortName({id, names}) {
  return names.length > 0 ? ` ${names[0]}` : id;
}
