/** Links to the manual that the node serves. A checkout may have none, and then there are no links. */

import {html, nothing} from 'lit';
import {icon} from './icons.js';

const SERVED = document.documentElement.dataset.manual === 'true';

/** @param {string} page */
function urlOf(page) {
  return page.replace(/^docs\//, 'manual/').replace('README.md', 'index.md').replace('.md', '.html');
}

/**
 * A link in a sentence. It opens another tab, so that forms and uploads go on.
 *
 * @param {string} page its path in the repository, perhaps with an anchor. PagesTest checks names of this form.
 * @param {string} text
 */
export function manualLink(page, text) {
  return SERVED ? html`<a class="manual" href=${urlOf(page)} target="_blank" rel="noopener">${text}</a>` : nothing;
}

/** The same link as a question mark. @param {string} page */
export function manualButton(page) {
  return SERVED
    ? html`<a class="button quiet" href=${urlOf(page)} target="_blank" rel="noopener" title="Manual" aria-label="Manual"
        >${icon('help')}</a
      >`
    : nothing;
}
