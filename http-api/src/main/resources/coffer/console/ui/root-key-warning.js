/** Tells the operator that encryption does not protect a copied disk while the host folder lies on it. */

import {html, nothing} from 'lit';
import {allowedActions} from '../api/admin.js';
import {isRootKeyBesideData} from '../api/status.js';
import {warningBox} from './fields.js';
import {manualLink} from './manual.js';
import {PageElement} from './view.js';

class RootKeyWarning extends PageElement {
  connectedCallback() {
    super.connectedCallback();
    // Otherwise the empty element would leave a gap on the page.
    this.hidden = true;
    void this.load();
  }

  async load() {
    try {
      // Only users of the operator's account have actions of the admin API. Tenants cannot move the key.
      this.hidden = !((await allowedActions()).size > 0 && (await isRootKeyBesideData()));
      this.requestUpdate();
    } catch {
      // The user may not read the metrics, or the node is silent, which the health banner reports.
    }
  }

  render() {
    return this.hidden
      ? nothing
      : warningBox(
          html`<p><strong>Root secrets lie beside the data.</strong></p>
            <p>
              This node has its root key or its root credentials on the same disk as its data, so whoever gets that disk can read the
              objects. Before you store real data, put its host folder on another disk.
              ${manualLink('docs/operate/root-key.md', 'Read about the root key')}
            </p>`,
        );
  }
}
customElements.define('root-key-warning', RootKeyWarning);
