/** The button for single sign-on, and the choice of a role when the provider has answered. */

import {html} from 'lit';
import {assume, finish, isBack, leaveForProvider, PROVIDER} from '../api/sign-on.js';
import {errorBox} from '../ui/error.js';
import {PageElement} from '../ui/view.js';

/** @typedef {import('../api/sign-on.js').Offer} Offer */

class SignOn extends PageElement {
  static properties = {
    lastRole: {attribute: false},
    error: {state: true},
    busy: {state: true},
    offer: {state: true},
  };

  constructor() {
    super();
    /** @type {string | undefined} */
    this.lastRole = undefined;
    /** @type {unknown} */
    this.error = undefined;
    this.busy = false;
    /** @type {Offer | undefined} */
    this.offer = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    if (isBack()) {
      void this.attempt(finish);
    }
  }

  /** @param {() => Promise<Offer | void>} step */
  async attempt(step) {
    this.busy = true;
    this.error = undefined;
    try {
      this.offer = (await step()) ?? undefined;
    } catch (error) {
      this.offer = undefined;
      this.error = error;
    }
    this.busy = false;
  }

  render() {
    return html`<div class="sign-in">
      ${errorBox(this.error)}
      ${this.offer
        ? this.choice(this.offer)
        : html`<button
            class="primary"
            ?disabled=${this.busy}
            @click=${() => this.attempt(() => leaveForProvider(this.lastRole))}
          >
            ${this.busy ? 'Signing in…' : `Sign in with ${PROVIDER}`}
          </button>`}
    </div>`;
  }

  /** @param {Offer} offer */
  choice(offer) {
    const accounts = new Set(offer.roles.map(({arn}) => arn.split(':')[4]));
    return html`<p>Choose a role for <strong>${offer.name}</strong>.</p>
      ${offer.roles.map(
        (role) =>
          html`<button
            title=${role.arn}
            ?disabled=${this.busy}
            @click=${() => this.attempt(() => assume(offer, role))}
          >
            ${role.name === 'CofferSignOn' ? 'My own permissions' : role.name}
            ${accounts.size > 1 ? `in ${role.arn.split(':')[4]}` : ''}
          </button>`,
      )}`;
  }
}
customElements.define('sign-on', SignOn);
