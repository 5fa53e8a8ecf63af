/** The warning above every page that the store is not healthy, or that this is not known. */

import {html, nothing} from 'lit';
import {followHealth, health} from '../api/health.js';
import {conditionsOf} from '../view/cluster/health.js';
import {messageOf} from './error.js';
import {counted} from './format.js';
import {icon} from './icons.js';
import {PageElement} from './view.js';

/** Keeps `health` current while it is on the page. Attribute `listed`: whether the page shows the conditions itself. */
class HealthBanner extends PageElement {
  static properties = {listed: {type: Boolean}};

  constructor() {
    super();
    this.listed = false;
    followHealth(this);
  }

  connectedCallback() {
    super.connectedCallback();
    health.start();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    health.stop();
  }

  render() {
    const found = this.listed && !health.error ? undefined : warning();
    return html`<div role="status" aria-label="Health">
      ${found
        ? html`<div class="notice ${found.style}">
            ${icon('warning')}
            <p>
              <strong>${found.title}</strong> ${found.text}
              ${!this.listed && health.status ? html`<a href="#/cluster">${found.link ?? 'Details'}</a>` : nothing}
            </p>
          </div>`
        : nothing}
    </div>`;
  }
}
customElements.define('health-banner', HealthBanner);

/** @returns {{style: string, title: string, text: string, link?: string} | undefined} */
function warning() {
  const {status, error} = health;
  const unknown = 'The health of the store is unknown.';
  if (error) {
    return {style: 'warning', title: unknown, text: messageOf(error)};
  }
  const [worst, ...more] = status ? conditionsOf(status).filter(({severity}) => severity !== 'INFO') : [];
  return (
    worst && {
      style: worst.severity === 'ERROR' ? 'error' : 'warning',
      title: worst.severity === 'UNKNOWN' ? unknown : 'The store is not healthy.',
      text: worst.summary,
      link: more.length > 0 ? `Details and ${counted(more.length, 'more problem')}` : undefined,
    }
  );
}
