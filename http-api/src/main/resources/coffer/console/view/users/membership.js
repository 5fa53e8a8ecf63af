/** The groups of a user, or the users of a group. */

import {html, nothing} from 'lit';
import {iam, iamList} from '../../api/iam.js';
import {text} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import {openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {PageElement} from '../../ui/view.js';

/** By the kind of the page: what is listed there. */
const LISTS = {
  user: {
    title: 'Groups',
    add: 'Add to group',
    other: 'group',
    member: 'GroupName',
    list: 'ListGroupsForUser',
    all: 'ListGroups',
    members: 'Groups',
    none: 'None. A user inherits the permissions of its groups.',
  },
  group: {
    title: 'Users',
    add: 'Add user',
    other: 'user',
    member: 'UserName',
    list: 'GetGroup',
    all: 'ListUsers',
    members: 'Users',
    none: 'None yet.',
  },
};

class GroupMembership extends PageElement {
  static properties = {kind: {}, name: {}, names: {state: true}, error: {state: true}};

  constructor() {
    super();
    /** @type {'user' | 'group'} */
    this.kind = 'user';
    this.name = '';
    /** @type {string[]} */
    this.names = [];
    /** @type {unknown} */
    this.error = undefined;
  }

  get self() {
    return {[this.kind === 'user' ? 'UserName' : 'GroupName']: this.name};
  }

  /** @param {import('lit').PropertyValues} changed */
  willUpdate(changed) {
    if (changed.has('name')) {
      void this.load();
    }
  }

  async load() {
    this.error = undefined;
    const {list, members, member} = LISTS[this.kind];
    try {
      this.names = (await iamList(list, members, this.self)).map((one) => text(one, member));
    } catch (error) {
      this.error = error;
    }
  }

  async add() {
    const {add, all, members, member, other} = LISTS[this.kind];
    const names = (await iamList(all, members).catch(() => []))
      .map((one) => text(one, member))
      .filter((name) => !this.names.includes(name));
    const done = await openDialog({
      title: add,
      action: names.length > 0 ? add : undefined,
      content: () =>
        names.length === 0
          ? html`<p>There is no other ${other}.</p>`
          : html`<label class="field">
              <span>${other === 'group' ? 'Group' : 'User'}</span>
              <select name="name">
                ${names.map((name) => html`<option>${name}</option>`)}
              </select>
            </label>`,
      submit: (data) => iam('AddUserToGroup', {...this.self, [member]: String(data.get('name'))}),
    });
    if (done) {
      await this.load();
    }
  }

  /** @param {string} name */
  async takeOut(name) {
    try {
      await iam('RemoveUserFromGroup', {...this.self, [LISTS[this.kind].member]: name});
      await this.load();
    } catch (error) {
      this.error = error;
    }
  }

  render() {
    const {title, add, none, other} = LISTS[this.kind];
    return html`<section class="panel" aria-label=${title}>
      <header>
        <h2>${title}</h2>
        <button @click=${this.add}>${add}</button>
      </header>
      <div>
        ${errorBox(this.error)}
        ${this.names.length === 0 ? html`<p class="faint">${none}</p>` : nothing}
        <ul class="plain rows">
          ${this.names.map(
            (name) =>
              html`<li>
                <a class="verbatim" href=${address(['users', other, name])}>${name}</a>
                <button class="quiet" aria-label="Remove ${name}" @click=${() => this.takeOut(name)}>Remove</button>
              </li>`,
          )}
        </ul>
      </div>
    </section>`;
  }
}
customElements.define('group-membership', GroupMembership);
