/** The part of a dialog that says what a copy keeps, loses and replaces, and has the user agree to it. */

import {html, nothing} from 'lit';
import {keyed} from 'lit/directives/keyed.js';
import {carryOut, prepare} from '../../api/copy.js';
import {STAY_OPEN} from '../../ui/dialog.js';
import {bytes, dateTime} from '../../ui/format.js';
import {icon} from '../../ui/icons.js';

/** @typedef {import('../../api/copy.js').Copy} Copy */

export class CopyReview {
  /** @param {Copy} [shown] what the dialog begins with */
  constructor(shown) {
    this.shown = shown;
  }

  /** Takes back what was shown, because the user wants something else now. */
  clear() {
    this.shown = undefined;
  }

  /**
   * Submits the dialog: copies, unless there is something to agree to that the user has not seen yet.
   *
   * @param {import('../../api/copy.js').Wish} wish
   * @param {Record<string, string>} [metadata] headers in place of those of the source
   */
  async submit(wish, metadata) {
    const copy = await prepare(wish);
    if (question(copy) && question(copy) !== question(this.shown)) {
      this.shown = copy;
      return STAY_OPEN;
    }
    return carryOut(copy, metadata);
  }

  render() {
    if (!this.shown) {
      return nothing;
    }
    const {plan, replaces, target} = this.shown;
    // A new question has new boxes, which are not ticked.
    return keyed(
      question(this.shown),
      html`${replaces ? replacement(target) : nothing} ${plan.lost.length > 0 ? losses(plan.lost) : nothing}
      ${plan.kept.length > 0 ? html`<p class="faint">Kept: ${plan.kept.join(', ')}.</p>` : nothing}`,
    );
  }
}

/** All that the user has to agree to, for comparison; empty if there is nothing. @param {Copy | undefined} copy */
function question(copy) {
  return copy && (copy.replaces || copy.plan.lost.length > 0)
    ? JSON.stringify([copy.target.place, copy.replaces && copy.target.present, copy.plan.lost])
    : '';
}

/** @param {Copy['target']} target */
function replacement({place, present, versioning}) {
  const fate =
    versioning === 'Enabled'
      ? 'It stays as an older version.'
      : versioning
        ? 'It may be permanently deleted, depending on the bucket’s versioning.'
        : 'It will be permanently deleted. This cannot be undone.';
  return warning(
    html`<p><strong><span class="verbatim">${place.key}</span> already exists</strong></p>
      <p>${bytes(present?.size ?? 0)}, modified ${dateTime(present?.modified)}. ${fate}</p>`,
    'Replace it',
  );
}

/** @param {string[]} lost */
function losses(lost) {
  return warning(
    html`<p><strong>This cannot be kept</strong></p>
      <ul>
        ${lost.map((sentence) => html`<li>${sentence}</li>`)}
      </ul>`,
    'Continue without it',
  );
}

/** @param {unknown} content @param {string} consent */
function warning(content, consent) {
  return html`<div class="notice warning consent" role="alert">
    ${icon('warning')}
    <div>${content}<label class="check"><input type="checkbox" required />${consent}</label></div>
  </div>`;
}
