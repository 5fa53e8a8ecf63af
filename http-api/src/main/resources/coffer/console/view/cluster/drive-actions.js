/** What an operator can do with a drive. Each dialog says first what will happen. */

import {html, nothing} from 'lit';
import {changeDrive, folderOf, isForceable} from '../../api/admin.js';
import {confirmationField, openDialog, requireTyped, STAY_OPEN} from '../../ui/dialog.js';
import {messageOf} from '../../ui/error.js';
import {fieldsOf, verbatim, warningBox} from '../../ui/fields.js';
import {bytes, counted} from '../../ui/format.js';
import {notify} from '../../ui/notify.js';
import {nameOf} from './health.js';
import {shardsOf} from './redundancy.js';

/** @typedef {import('../../api/status.js').Drive} Drive */
/** @typedef {import('../../api/status.js').Node} Node */
/** @typedef {{status: import('../../api/status.js').Status, node: Node, drive: Drive}} Subject */

const ERASE = 'Erase the old disk before it leaves your control: it may still hold keys and data.';
const DATA_FOLDER = 'data';

/** @type {{title: string, action: string, fits: (drive: Drive) => boolean, open: (subject: Subject) => Promise<void>}[]} */
const CHANGES = [
  {title: 'Drain', action: 'DrainDrive', fits: ({outOfService, leaving}) => !outOfService && !leaving, open: drain},
  {title: 'Cancel drain', action: 'AddDrive', fits: ({state}) => state === 'draining', open: useAgain},
  {title: 'Use again', action: 'AddDrive', fits: ({state}) => state === 'drained', open: useAgain},
  {title: 'Replace', action: 'ReplaceDrive', fits: ({outOfService}) => outOfService, open: replace},
  {
    title: 'Remove',
    action: 'RemoveDrive',
    fits: ({name, state, outOfService}) => name !== DATA_FOLDER && (outOfService || state === 'drained'),
    open: remove,
  },
];

/** @param {Subject} subject @param {Set<string>} allowed @param {() => void} changed */
export function driveButtons(subject, allowed, changed) {
  const offered = CHANGES.filter(({action, fits}) => subject.node.alive && allowed.has(action) && fits(subject.drive));
  return offered.length === 0
    ? nothing
    : html`<div class="actions">
        ${offered.map(
          ({title, open}) =>
            html`<button aria-label="${title} ${called(subject.drive)}" @click=${() => open(subject).then(changed)}>
              ${title}
            </button>`,
        )}
      </div>`;
}

/** @param {Node} node @param {Set<string>} allowed @param {() => void} changed */
export function addDriveButton(node, allowed, changed) {
  return node.alive && node.drives.length && allowed.has('AddDrive')
    ? html`<button aria-label="Add drive to ${nameOf(node)}" @click=${() => add(node).then(changed)}>Add drive</button>`
    : nothing;
}

/** @param {Drive} drive */
function called({name}) {
  return name === DATA_FOLDER ? 'the data folder' : name;
}

/** @param {Subject} subject */
function named({node, drive}) {
  return html`<strong>${drive.name === DATA_FOLDER ? called(drive) : verbatim(drive.name)}</strong>${node.id === 'self' ? '' : ` on ${nameOf(node)}`}`;
}

/** The other drives of the node that take new data. @param {Subject} subject */
function others({node, drive}) {
  return node.drives.filter(({id, outOfService, leaving}) => id !== drive.id && !outOfService && !leaving).length;
}

/** A warning if a standalone node is left with fewer drives than its code has shards. @param {Subject} subject */
function narrowing({status, node, drive}) {
  const code = status.layout?.scopes[0]?.code;
  const left = node.drives.filter(({id, leaving}) => id !== drive.id && !leaving).length;
  return status.nodes.length === 1 && code && !drive.leaving && left < shardsOf(code).width
    ? warningBox(
        `That leaves ${counted(left, 'drive')}, too few for the code ${code}, so all large objects have to be rewritten in a
        narrower one. To exchange a drive, ${drive.outOfService ? 'replace it instead' : 'add the new one first'}.`,
      )
    : nothing;
}

/** @param {Subject} subject */
function drain(subject) {
  const {node, drive} = subject;
  return confirmChange({
    title: 'Drain drive',
    content: () =>
      html`<p>
          This moves the data in ${named(subject)}, ${bytes(drive.storedBytes)}, to ${counted(others(subject), 'other drive')}. The drive
          takes no new data, and objects stay readable. The drain survives a restart, and you can cancel it.
        </p>
        <p>
          ${drive.name === DATA_FOLDER
            ? 'The data folder keeps the index and the keys, and cannot be removed.'
            : 'Leave the disk in place until it is drained and you have removed it here.'}
        </p>
        ${narrowing(subject)}`,
    change: (force) => changeDrive('drain', node.id, {drive: drive.id, force}),
    done: `Draining ${called(drive)}.`,
  });
}

/** @param {Subject} subject */
function useAgain(subject) {
  const {node, drive} = subject;
  return confirmChange({
    title: 'Use drive again',
    content: () => html`<p>New data goes to ${named(subject)} again, and it gets its share back in the background.</p>`,
    change: async () => changeDrive('add', node.id, {folder: await folderOf(node.id, drive.id)}),
    done: `Using ${called(drive)} again.`,
  });
}

/** @param {Subject} subject */
function replace(subject) {
  const {node, drive} = subject;
  const model = {folder: ''};
  return confirmChange({
    title: 'Replace drive',
    danger: true,
    content: (refresh) =>
      html`<p>
          This gives up ${named(subject)} for good, and rebuilds its data from the remaining drives on a new, empty one.
          Mount the new disk first.
        </p>
        <p>If the old disk is only unmounted, mount it again instead: the node then takes it back by itself.</p>
        ${fieldsOf(model, refresh).input('folder', 'Folder of the new disk', {placeholder: 'The same folder'})}
        <p class="faint">${ERASE}</p>`,
    change: (force) => changeDrive('replace', node.id, {drive: drive.id, folder: model.folder.trim() || undefined, force}),
    done: `Replaced ${called(drive)}. Its data is being rebuilt.`,
  });
}

/** @param {Subject} subject */
function remove(subject) {
  const {node, drive} = subject;
  return confirmChange({
    title: 'Remove drive',
    danger: true,
    content: () =>
      html`<p>
          The node forgets ${named(subject)} for good.
          ${drive.state === 'drained' ? 'It holds no objects.' : 'Its data is rebuilt on the other drives.'} Afterwards,
          take the folder out of the node’s configuration.
        </p>
        ${narrowing(subject)}
        <p class="faint">${ERASE}</p>`,
    change: (force) => changeDrive('remove', node.id, {drive: drive.id, force}),
    done: `Removed ${called(drive)}.`,
  });
}

/** @param {Node} node */
function add(node) {
  const model = {folder: ''};
  return confirmChange({
    title: 'Add drive',
    content: (refresh) =>
      html`<p>
          The drive takes new data at once, and its share of the existing data in the background. Name it in the
          configuration of ${nameOf(node)} too, so that it is found if the data folder is lost.
        </p>
        ${fieldsOf(model, refresh).input('folder', 'Folder', {
          required: true,
          placeholder: '/mnt/disk7',
          hint: 'An empty folder on that machine, with its disk mounted.',
        })}`,
    change: () => changeDrive('add', node.id, {folder: model.folder.trim()}),
    done: 'The drive is in service.',
  });
}

/**
 * Asks, and makes the change. If the node objects, its objection is shown, and can be overridden by typing.
 *
 * @param {object} of
 * @param {string} of.title
 * @param {boolean} [of.danger]
 * @param {(refresh: () => void) => unknown} of.content
 * @param {(force: boolean) => Promise<unknown>} of.change
 * @param {string} of.done
 */
async function confirmChange({title, danger, content, change, done}) {
  let objection = '';
  const submitted = await openDialog({
    title,
    action: title,
    danger,
    content: (refresh) =>
      html`${content(refresh)}
      ${objection
        ? html`<div role="alert">${warningBox(html`<strong>The node refuses:</strong> ${objection}`)}</div>
            ${confirmationField('force')}`
        : nothing}`,
    submit: async (data) => {
      if (objection) {
        requireTyped(data, 'force');
        return change(true);
      }
      return change(false).catch((error) => {
        if (!isForceable(error)) {
          throw error;
        }
        objection = `${messageOf(error).replace(/ with --force$/, '')}.`;
        return STAY_OPEN;
      });
    },
  });
  if (submitted) {
    notify(done);
  }
}
