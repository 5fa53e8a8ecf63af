/** The objects of a bucket, a folder at a time. */

import {html, nothing} from 'lit';
import {deleteObjects} from '../../api/buckets.js';
import {mayHaveLocks} from '../../api/lock.js';
import {deleteFolder, listFolder} from '../../api/objects.js';
import {isDenied} from '../../api/optional.js';
import {isDirectory} from '../../api/s3.js';
import {uploads} from '../../api/upload.js';
import {address} from '../../ui/address.js';
import {openDialog} from '../../ui/dialog.js';
import {chosen, dropped} from '../../ui/dropped-files.js';
import {errorBox} from '../../ui/error.js';
import {bytes, counted, dateTime} from '../../ui/format.js';
import {icon} from '../../ui/icons.js';
import {notify} from '../../ui/notify.js';
import {searchField} from '../../ui/search.js';
import '../../ui/table.js';
import {emptyState, View} from '../../ui/view.js';
import {openForm} from '../open-bucket.js';
import {createFolder} from './create-folder.js';
import {bypassField} from './retention.js';
import {folderTrail} from './trail.js';

/** @typedef {import('../../api/objects.js').Entry} Entry */

const SEARCH_MILLIS = 250;

class BucketObjects extends View {
  static properties = {
    entries: {state: true},
    selected: {state: true},
    search: {state: true},
    dropping: {state: true},
    moreError: {state: true},
  };

  constructor() {
    super();
    /** @type {Entry[]} */
    this.entries = [];
    /** @type {Set<string>} */
    this.selected = new Set();
    this.search = '';
    this.dropping = false;
    /** @type {unknown} */
    this.moreError = undefined;
    /** @type {Record<string, string | undefined> | undefined} */
    this.next = undefined;
    this.searchTimer = 0;
    this.onUpload = () => this.uploadChanged();
    this.uploaded = 0;
    this.more = () => this.loadMore();
    this.keyOf = (/** @type {Entry} */ {key, versionId}) => (versionId ? `${key} ${versionId}` : key);
    /** @type {import('../../ui/table.js').Column<Entry>[]} */
    this.columns = [
      {label: 'Name', style: 'main', cell: (entry) => this.name(entry)},
      {label: 'Size', style: 'number', cell: ({folder, deleted, size}) => (folder || deleted ? '–' : bytes(size))},
      {label: 'Modified', style: 'wide time', cell: ({modified}) => dateTime(modified)},
    ];
  }

  connectedCallback() {
    super.connectedCallback();
    uploads.addEventListener('change', this.onUpload);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    uploads.removeEventListener('change', this.onUpload);
  }

  /** Shows new objects when uploads to this bucket have ended. */
  uploadChanged() {
    const done = uploads.all.filter(({bucket, state}) => bucket === this.bucket && state === 'done').length;
    const running = uploads.all.some(({state}) => state === 'running' || state === 'waiting');
    if (done !== this.uploaded && !running) {
      this.uploaded = done;
      void this.reload();
    }
  }

  get bucket() {
    return this.route.parts[1];
  }

  get prefix() {
    return this.route.parameters.get('prefix') ?? '';
  }

  get versions() {
    return this.route.parameters.has('versions');
  }

  /** Directory buckets list whole folders only: what is searched for there is sifted here. */
  get listedPrefix() {
    return isDirectory(this.bucket) ? this.prefix : this.prefix + this.search;
  }

  async load() {
    const listed = this.listedPrefix;
    const page = await listFolder(this.bucket, listed, this.versions);
    if (listed === this.listedPrefix) {
      this.entries = page.entries;
      this.next = page.next;
      this.selected = new Set();
      this.moreError = undefined;
    }
  }

  async loadMore() {
    const {next, entries} = this;
    if (!next || this.moreError) {
      return;
    }
    try {
      const page = await listFolder(this.bucket, this.listedPrefix, this.versions, next);
      if (next === this.next) {
        this.entries = entries.concat(page.entries);
        this.next = page.next;
      }
    } catch (error) {
      this.moreError = error;
    }
  }

  /** @param {string} beginning */
  find(beginning) {
    this.search = beginning;
    if (!isDirectory(this.bucket)) {
      clearTimeout(this.searchTimer);
      this.searchTimer = window.setTimeout(() => void this.reload(), SEARCH_MILLIS);
    }
  }

  /** @param {Partial<Record<'prefix' | 'key' | 'version' | 'versions', string>>} parameters */
  link(parameters) {
    return address(['buckets', this.bucket], {versions: this.versions ? '1' : undefined, ...parameters});
  }

  /** @param {Entry} entry */
  name({key, folder, versionId, deleted, latest}) {
    const name = key.slice(this.prefix.length) || '(this folder)';
    if (folder) {
      return html`${icon('folder')}<a
          class="verbatim"
          href=${this.link({prefix: key})}
          @click=${() => (this.search = '')}
          >${name}</a
        >`;
    }
    const version = this.versions && !latest ? versionId : undefined;
    return html`${icon('file')}<a class="verbatim" href=${this.link({key, version})}>${name}</a>
      ${this.versions
        ? html` <span class="badge ${deleted ? 'danger' : ''}">
            ${deleted ? 'delete marker' : latest ? 'latest' : 'older version'}
          </span>`
        : nothing}`;
  }

  /** @param {import('../../ui/dropped-files.js').Found[]} files */
  upload(files) {
    if (files.length > 0) {
      uploads.add(
        this.bucket,
        files.map(({path, file}) => ({key: this.prefix + path, file})),
      );
    }
  }

  /** @param {DragEvent} event */
  async drop(event) {
    event.preventDefault();
    this.dropping = false;
    if (event.dataTransfer) {
      this.upload(await dropped(event.dataTransfer));
    }
  }

  /** @param {Event} event */
  pick(event) {
    const field = /** @type {HTMLInputElement} */ (event.target);
    if (field.files) {
      this.upload(chosen(field.files));
    }
    field.value = '';
  }

  async delete() {
    const chosenEntries = this.entries.filter((entry) => this.selected.has(this.keyOf(entry)));
    const folders = chosenEntries.filter(({folder}) => folder);
    const objects = chosenEntries.filter(({folder}) => !folder);
    const stop = new AbortController();
    let deleted = 0;
    const lock = {bypass: false};
    const lockable = this.versions && objects.length > 0 && (await mayHaveLocks(this.bucket).catch(() => true));
    const done = await openDialog({
      title: `Delete ${counted(chosenEntries.length, 'item')}`,
      action: 'Delete',
      danger: true,
      content: (refresh) =>
        html`<ul class="plain">
            ${chosenEntries.slice(0, 8).map(({key}) => html`<li class="verbatim">${key}</li>`)}
            ${chosenEntries.length > 8 ? html`<li>and ${chosenEntries.length - 8} more</li>` : nothing}
          </ul>
          <p>
            ${folders.length > 0 ? 'Folders are deleted with everything in them. ' : ''}${this.versions
              ? 'These versions cannot be restored.'
              : isDirectory(this.bucket)
                ? 'This cannot be undone.'
                : 'If versioning is enabled, they can be restored from their older versions.'}
          </p>
          ${lockable ? bypassField(lock, refresh) : nothing}
          ${deleted > 0 ? html`<p role="status">${counted(deleted, 'object')} deleted …</p>` : nothing}`,
      submit: async (_, refresh) => {
        for (let i = 0; i < objects.length; i += 1000) {
          const some = objects.slice(i, i + 1000).map(({key, versionId}) => ({key, versionId}));
          await deleteObjects(this.bucket, some, stop.signal, lock.bypass);
        }
        for (const {key} of folders) {
          const progress = (/** @type {number} */ count) => {
            deleted = count;
            refresh();
          };
          await deleteFolder(this.bucket, key, progress, stop.signal);
        }
      },
    });
    stop.abort();
    if (done) {
      notify(`${counted(chosenEntries.length, 'item')} deleted.`);
      await this.reload();
    }
  }

  async createFolder() {
    if (await createFolder(this.bucket, this.prefix)) {
      notify('Folder created.');
      this.search = '';
      await this.reload();
    }
  }

  toolbar() {
    const directory = isDirectory(this.bucket);
    return html`<div class="toolbar">
      ${searchField({
        label: 'Find objects by prefix',
        placeholder: 'Find by prefix',
        value: this.search,
        typed: (text) => this.find(text),
      })}
      ${directory
        ? nothing
        : html`<label class="check">
            <input
              type="checkbox"
              .checked=${this.versions}
              @change=${() =>
                (location.hash = this.link({
                  prefix: this.prefix,
                  versions: this.versions ? '' : '1',
                }))}
            />
            Show versions
          </label>`}
      <span class="room"></span>
      ${this.selected.size > 0
        ? html`<button @click=${this.delete}>Delete ${this.selected.size}</button>`
        : nothing}
      <button @click=${this.createFolder}>${icon('plus')} Create folder</button>
      ${this.picker('Upload folder', 'folder', false)} ${this.picker('Upload files', 'upload', true)}
    </div>`;
  }

  /** @param {string} label @param {import('../../ui/icons.js').Icon} name @param {boolean} primary */
  picker(label, name, primary) {
    return html`<label class="button ${primary ? 'primary' : 'wide'}">
      ${icon(name)} ${label}
      <input type="file" class="hidden" multiple ?webkitdirectory=${!primary} @change=${this.pick} />
    </label>`;
  }

  render() {
    const {prefix, search} = this;
    const shown = isDirectory(this.bucket)
      ? this.entries.filter(({key}) => key.startsWith(prefix + search))
      : this.entries;
    return html`<div
      class="drop ${this.dropping ? 'over' : ''}"
      @dragover=${(/** @type {DragEvent} */ event) => {
        event.preventDefault();
        this.dropping = true;
      }}
      @dragleave=${() => (this.dropping = false)}
      @drop=${this.drop}
    >
      ${folderTrail(this.bucket, prefix)} ${this.toolbar()} ${this.problem()}
      ${isDenied(this.error) && !this.versions
        ? openForm('Open a folder', 'If your policies allow only a part of this bucket, enter its path.', `${this.bucket}/${prefix}`)
        : nothing}
      ${shown.length > 0 && !isDenied(this.error)
        ? html`<data-table
            label="Objects"
            .columns=${this.columns}
            .rows=${shown}
            .more=${this.next && !this.moreError ? this.more : undefined}
            .keyOf=${this.keyOf}
            .selected=${this.selected}
            @selection=${(/** @type {CustomEvent} */ event) => (this.selected = event.detail)}
          ></data-table>`
        : this.loading || this.error
          ? nothing
          : search
            ? emptyState('Nothing found', html`No name here begins with “${search}”.`)
            : emptyState(
                prefix ? 'This folder is empty' : 'This bucket is empty',
                'Drop files and folders here, or choose them with the button above.',
              )}
      ${errorBox(this.moreError, () => {
        this.moreError = undefined;
      })}
    </div>`;
  }
}
customElements.define('bucket-objects', BucketObjects);
