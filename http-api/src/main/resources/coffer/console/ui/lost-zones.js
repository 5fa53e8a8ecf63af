/** Says which zones do not answer, and what that means for buckets. */

import {html, nothing} from 'lit';
import {followHealth, health} from '../api/health.js';
import {lostZones} from '../api/status.js';
import {icon} from './icons.js';
import {PageElement} from './view.js';

/** Properties: `zone`, the only one that matters; empty for all. */
class LostZones extends PageElement {
  static properties = {zone: {}};

  constructor() {
    super();
    this.zone = '';
    followHealth(this);
  }

  connectedCallback() {
    super.connectedCallback();
    void health.refresh();
  }

  render() {
    const all = health.status && !health.error ? lostZones(health.status) : [];
    const lost = this.zone ? all.filter((zone) => zone === this.zone) : all;
    return lost.length === 0
      ? nothing
      : html`<div class="notice warning" role="status">
          ${icon('warning')}
          <div>
            <p><strong>${lost.join(' and ')} ${lost.length === 1 ? 'does' : 'do'} not respond.</strong></p>
            <p>
              ${this.zone
                ? 'This bucket can be used again as soon as one of its nodes is back.'
                : 'Directory buckets there are unavailable and may be missing from this list. General purpose buckets keep working.'}
            </p>
          </div>
        </div>`;
  }
}
customElements.define('lost-zones', LostZones);
