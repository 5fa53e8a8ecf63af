/** The retention and legal hold of a version, and what they mean for its deletion. */

import {html, nothing} from 'lit';
import {readLock, writeHold} from '../../api/lock.js';
import {HIDDEN} from '../../api/optional.js';
import {openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {factList, warningBox} from '../../ui/fields.js';
import {dateTime} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {PageElement} from '../../ui/view.js';
import {modeName} from './lock.js';
import {bypassField, editRetention} from './retention.js';

/** @typedef {import('../../api/lock.js').Lock} Lock */

const UNREADABLE = 'Your policies do not let you read it.';

/** @param {Lock} lock */
function retentionText({retention, retained}) {
  if (retention === HIDDEN || !retention) {
    return retention ? UNREADABLE : 'None';
  }
  return retained
    ? html`<span class="badge good">${modeName(retention.mode)}</span> until ${dateTime(retention.until)}`
    : `Ended ${dateTime(retention.until)}`;
}

/**
 * What stands in the way of deleting a version, with the bypass if that would help.
 *
 * @param {Lock} lock
 * @param {{bypass: boolean}} model
 * @param {() => void} refresh
 */
export function deletionObstacles({retention, retained, hold}, model, refresh) {
  const kept = retained && retention !== HIDDEN ? retention : undefined;
  return html`${hold === true ? warningBox('This version has a legal hold, and cannot be deleted until that is removed.') : nothing}
  ${kept ? warningBox(`This version is retained in ${kept.mode.toLowerCase()} mode until ${dateTime(kept.until)}.`) : nothing}
  ${retention === HIDDEN || kept?.mode === 'GOVERNANCE' ? bypassField(model, refresh) : nothing}`;
}

/** Properties: `place`, and `head`, the headers of the version. Shows nothing in a bucket without Object Lock. */
class ObjectLock extends PageElement {
  static properties = {place: {attribute: false}, head: {attribute: false}, lock: {state: true}, error: {state: true}};

  constructor() {
    super();
    /** @type {import('../../api/objects.js').Place} */
    this.place = {bucket: '', key: ''};
    this.head = new Headers();
    /** @type {Lock | undefined} */
    this.lock = undefined;
    /** @type {unknown} */
    this.error = undefined;
  }

  /** The version that the page shows, even if a newer one was written since. */
  get version() {
    return {...this.place, versionId: this.head.get('x-amz-version-id') ?? undefined};
  }

  /** @param {import('lit').PropertyValues} changed */
  willUpdate(changed) {
    if (changed.has('head')) {
      void this.load();
    }
  }

  async load() {
    this.error = undefined;
    try {
      const now = Date.parse(this.head.get('date') ?? '') || Date.now();
      this.lock = this.version.versionId ? await readLock(this.version, now) : undefined;
    } catch (error) {
      this.lock = undefined;
      this.error = error;
    }
  }

  /** @param {Lock} lock */
  async changeRetention(lock) {
    if (await editRetention(this.version, lock)) {
      notify('Retention saved.');
      await this.load();
    }
  }

  /** @param {boolean} on */
  async changeHold(on) {
    const action = on ? 'Place legal hold' : 'Remove legal hold';
    const done = await openDialog({
      title: action,
      action,
      danger: !on,
      content: () =>
        html`<p>
          ${on
            ? 'Nobody can delete this version until the hold is removed, whatever its retention says.'
            : 'Users and lifecycle rules can then delete this version, unless its retention protects it.'}
        </p>`,
      submit: () => writeHold(this.version, on),
    });
    if (done) {
      notify(on ? 'Legal hold placed.' : 'Legal hold removed.');
      await this.load();
    }
  }

  render() {
    const {lock, error} = this;
    if (!lock && !error) {
      return nothing;
    }
    return html`<section class="panel" aria-label="Object Lock">
      <header>
        <h2>Object Lock</h2>
        ${lock
          ? html`<button @click=${() => this.changeRetention(lock)}>Edit retention</button>
              ${lock.hold === true ? nothing : html`<button @click=${() => this.changeHold(true)}>Place legal hold</button>`}
              ${lock.hold === false ? nothing : html`<button @click=${() => this.changeHold(false)}>Remove legal hold</button>`}`
          : nothing}
      </header>
      <div>
        ${lock
          ? factList([
              ['Retention', retentionText(lock)],
              ['Legal hold', lock.hold === HIDDEN ? UNREADABLE : lock.hold ? html`<span class="badge good">On</span>` : 'Off'],
            ])
          : errorBox(error, () => void this.load())}
        <p class="faint">Protects this version only. The object can still get a newer version or a delete marker.</p>
      </div>
    </section>`;
  }
}
customElements.define('object-lock', ObjectLock);
