/** The rotation of a KMS key: by period, now, and the past ones. */

import {html, nothing} from 'lit';
import {kms} from '../../api/kms.js';
import {openDialog} from '../../ui/dialog.js';
import {errorBox} from '../../ui/error.js';
import {dateTime} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {millis} from './words.js';

/** @typedef {import('./key.js').Outcome} Outcome */

const PERIOD_DAYS = {min: 90, max: 2560, usual: 365};

/**
 * @param {import('./words.js').KeyMetadata} key
 * @param {Outcome} status
 * @param {Outcome} past
 * @param {() => Promise<unknown>} changed
 */
export function rotationPanel(key, status, past, changed) {
  const now = status.value;
  const rotations = /** @type {any[]} */ (past.value ?? []);
  const changeable = key.KeyManager !== 'AWS' && key.KeyState === 'Enabled' && now;
  return html`<section class="panel" aria-label="Rotation">
    <header>
      <h2>Rotation</h2>
      ${changeable
        ? html`<button @click=${() => rotateNow(key.KeyId, changed)}>Rotate now</button>
            ${key.Origin === 'EXTERNAL'
              ? nothing
              : html`<button aria-label="Edit rotation" @click=${() => edit(key.KeyId, now, changed)}>
                  Edit
                </button>`}`
        : nothing}
    </header>
    <div>
      ${errorBox(status.error)}
      ${now
        ? html`<p>
            ${now.KeyRotationEnabled
              ? `Every ${now.RotationPeriodInDays} days, next on ${dateTime(millis(now.NextRotationDate))}.`
              : 'On demand only.'}
          </p>`
        : nothing}
      <p class="faint">
        A rotation gives the key new material for new data. Existing data stays readable, and nothing has
        to be changed in buckets or applications.
      </p>
      ${rotations.length > 0
        ? html`<details>
            <summary>Past rotations: ${rotations.length}</summary>
            <ul>
              ${rotations.map(
                ({RotationDate, RotationType}) =>
                  html`<li>
                    ${dateTime(millis(RotationDate))}, ${RotationType === 'AUTOMATIC' ? 'automatic' : 'on demand'}
                  </li>`,
              )}
            </ul>
          </details>`
        : nothing}
    </div>
  </section>`;
}

/** @param {string} KeyId @param {() => Promise<unknown>} changed */
async function rotateNow(KeyId, changed) {
  const done = await openDialog({
    title: 'Rotate now',
    action: 'Rotate now',
    content: () => html`<p>The key gets new key material now. A key can be rotated on demand up to 25 times.</p>`,
    submit: () => kms('RotateKeyOnDemand', {KeyId}),
  });
  if (done) {
    notify('Key rotated.');
    await changed();
  }
}

/** @param {string} KeyId @param {any} now @param {() => Promise<unknown>} changed */
async function edit(KeyId, now, changed) {
  let on = now.KeyRotationEnabled;
  const done = await openDialog({
    title: 'Rotation',
    action: 'Save changes',
    content: (refresh) =>
      html`<label class="check">
          <input type="checkbox" .checked=${on} @change=${() => ((on = !on), refresh())} />
          Rotate automatically
        </label>
        ${on
          ? html`<label class="field">
              <span>Period in days</span>
              <input
                type="number"
                name="days"
                required
                min=${PERIOD_DAYS.min}
                max=${PERIOD_DAYS.max}
                value=${now.RotationPeriodInDays ?? PERIOD_DAYS.usual}
              />
            </label>`
          : nothing}`,
    submit: (data) =>
      on
        ? kms('EnableKeyRotation', {KeyId, RotationPeriodInDays: Number(data.get('days'))})
        : kms('DisableKeyRotation', {KeyId}),
  });
  if (done) {
    notify('Rotation: changes saved.');
    await changed();
  }
}
