/** Warns if the target of logs or reports does not accept them, and offers to change that. */

import {html, nothing} from 'lit';
import {allow, isAllowed, statementFor} from '../../api/delivery.js';
import {HIDDEN} from '../../api/optional.js';
import {openDialog} from '../../ui/dialog.js';
import {messageOf} from '../../ui/error.js';
import {verbatim, warningBox} from '../../ui/fields.js';
import {notify} from '../../ui/notify.js';
import {PageElement} from '../../ui/view.js';

/** Made by `deliveryCheck`. */
class DeliveryCheck extends PageElement {
  static properties = {service: {}, source: {}, target: {}, keyPrefix: {}, found: {state: true}};

  constructor() {
    super();
    this.service = '';
    this.source = '';
    this.target = '';
    this.keyPrefix = '';
    /** @type {boolean | 'hidden' | Error} whether the delivery is allowed */
    this.found = true;
  }

  get delivery() {
    return {service: this.service, source: this.source, target: this.target, prefix: this.keyPrefix};
  }

  /** @param {import('lit').PropertyValues} changed */
  willUpdate(changed) {
    if (changed.has('target') || changed.has('keyPrefix')) {
      void this.load();
    }
  }

  async load() {
    this.found = await isAllowed(this.delivery).catch((/** @type {Error} */ error) => error);
  }

  async allow() {
    const {delivery} = this;
    const done = await openDialog({
      title: 'Allow delivery',
      action: 'Add to policy',
      content: () =>
        html`<p>This statement will be added to the policy of ${verbatim(delivery.target)}.</p>
          <pre class="verbatim">${JSON.stringify(statementFor(delivery), null, 2)}</pre>`,
      submit: () => allow(delivery),
    });
    if (done) {
      notify('Delivery allowed.');
      await this.load();
    }
  }

  render() {
    const {found} = this;
    const target = verbatim(this.target);
    if (found === HIDDEN) {
      return html`<p class="faint">The policy of ${target} must allow the delivery. You may not read it.</p>`;
    }
    if (found instanceof Error) {
      return warningBox(html`The policy of ${target} could not be checked: ${messageOf(found)}`);
    }
    return found
      ? nothing
      : warningBox(
          html`Nothing arrives until the policy of ${target} allows the delivery.`,
          html`<button type="button" @click=${this.allow}>Allow delivery</button>`,
        );
  }
}
customElements.define('delivery-check', DeliveryCheck);

/** @param {import('../../api/delivery.js').Delivery} delivery */
export function deliveryCheck({service, source, target, prefix}) {
  return html`<delivery-check .service=${service} .source=${source} .target=${target} .keyPrefix=${prefix}></delivery-check>`;
}
