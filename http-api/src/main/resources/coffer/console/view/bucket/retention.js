/** The dialog that sets, extends or removes the retention of a version. */

import {html, nothing} from 'lit';
import {writeRetention} from '../../api/lock.js';
import {HIDDEN} from '../../api/optional.js';
import {confirmationField, openDialog, requireTyped} from '../../ui/dialog.js';
import {fieldsOf, warningBox} from '../../ui/fields.js';
import {dateTime} from '../../ui/format.js';
import {MODES} from './lock.js';

/** The checkbox for the property `bypass`. @param {{bypass: boolean}} model @param {() => void} refresh */
export function bypassField(model, refresh) {
  return fieldsOf(model, refresh).check(
    'bypass',
    'Bypass governance retention',
    'Overrides a retention in governance mode. Requires s3:BypassGovernanceRetention.',
  );
}

/** A time as a field of the type `datetime-local` has it. @param {string} time */
function localMinute(time) {
  const date = new Date(time);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/**
 * Returns whether it was saved.
 *
 * @param {import('../../api/objects.js').Place} place
 * @param {import('../../api/lock.js').Lock} lock
 */
export function editRetention(place, {retention, retained}) {
  const current = retained && retention !== HIDDEN ? retention : undefined;
  const shown = current ? localMinute(current.until) : '';
  const model = {mode: current?.mode ?? '', until: shown, bypass: false};
  // The field has no seconds: left as it is, it must not shorten the retention.
  const until = () => new Date(current && model.until === shown ? current.until : model.until);
  const needsBypass = () =>
    retention === HIDDEN ||
    (current?.mode === 'GOVERNANCE' && (model.mode !== current.mode || until() < new Date(current.until)));
  return openDialog({
    title: 'Retention',
    action: 'Save retention',
    content: (refresh) => {
      const {radios, input} = fieldsOf(model, refresh);
      const final = current?.mode === 'COMPLIANCE';
      return html`${final
        ? html`<p>This version is in compliance mode until ${dateTime(current.until)}. That can only be extended.</p>`
        : radios('mode', 'Mode', MODES)}
      ${model.mode
        ? input('until', 'Retain until', {
            type: 'datetime-local',
            required: true,
            min: final ? shown : undefined,
            max: '9999-12-30T23:59',
            hint: `In your time zone, ${Intl.DateTimeFormat().resolvedOptions().timeZone}.`,
          })
        : nothing}
      ${needsBypass() ? bypassField(model, refresh) : nothing}
      ${model.mode === 'COMPLIANCE'
        ? html`${warningBox(`This cannot be undone. Nobody will be able to delete this version, or its bucket, before ${dateTime(until()) || 'that time'}.`)}
          ${confirmationField('lock')}`
        : nothing}`;
    },
    submit: async (data) => {
      if (model.mode === 'COMPLIANCE') {
        requireTyped(data, 'lock');
      }
      if (current && needsBypass() && !model.bypass) {
        throw new Error('To shorten, remove or change a retention in governance mode, you must bypass it.');
      }
      const wanted = model.mode ? {mode: model.mode, until: until().toISOString()} : undefined;
      await writeRetention(place, wanted, needsBypass() && model.bypass);
    },
  });
}
