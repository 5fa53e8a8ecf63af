/** The policy of a KMS key, as text. */

import {kms} from '../../api/kms.js';
import {ConfigPanel, POLICY} from '../../ui/config-panel.js';

/** Property `key`, its ID. */
class KeyPolicy extends ConfigPanel {
  static properties = {key: {}};

  constructor() {
    super();
    this.key = '';
    this.kind = {
      title: 'Key policy',
      about: 'Controls who can use and manage the key. The default policy delegates this to the policies of users and roles.',
      ...POLICY,
    };
  }

  async fetch() {
    return (await kms('GetKeyPolicy', {KeyId: this.key})).Policy;
  }

  /** @param {string} Policy */
  async store(Policy) {
    await kms('PutKeyPolicy', {KeyId: this.key, PolicyName: 'default', Policy});
  }
}
customElements.define('key-policy', KeyPolicy);
