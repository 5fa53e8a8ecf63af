/** One object: preview, facts, lock, metadata, tags, ACL and versions. */

import {html, nothing} from 'lit';
import {deleteObjects} from '../../api/buckets.js';
import {ENCRYPTIONS} from '../../api/copy-plan.js';
import {expiryOf} from '../../api/expiry.js';
import {readLock} from '../../api/lock.js';
import {metadataOf} from '../../api/metadata.js';
import {listVersions, readHeaders, readTags, writeTags} from '../../api/objects.js';
import {isDirectory} from '../../api/s3.js';
import {address} from '../../ui/address.js';
import {openDialog} from '../../ui/dialog.js';
import {bytes, dateTime, number} from '../../ui/format.js';
import {icon} from '../../ui/icons.js';
import {notify} from '../../ui/notify.js';
import {View} from '../../ui/view.js';
import './acl.js';
import {deletionObstacles} from './object-lock.js';
import './preview.js';
import {previewType} from './preview.js';
import {relocate} from './relocate.js';
import {editMetadata, restoreVersion} from './rewrite.js';
import {download, share} from './share.js';
import {tagFields} from './tags.js';
import {folderTrail} from './trail.js';

/** @typedef {import('../../api/objects.js').Entry} Entry */
/** @typedef {import('../../api/objects.js').Tag} Pair */

class BucketObject extends View {
  static properties = {head: {state: true}, tags: {state: true}, versions: {state: true}, downloading: {state: true}};

  constructor() {
    super();
    /** @type {Headers | undefined} */
    this.head = undefined;
    /** @type {Pair[]} */
    this.tags = [];
    /** @type {Entry[]} */
    this.versions = [];
    /** @type {import('../../api/expiry.js').Expiry | undefined} */
    this.expiry = undefined;
    this.downloading = false;
  }

  /** @returns {import('../../api/objects.js').Place} */
  get place() {
    const {parts, parameters} = this.route;
    return {
      bucket: parts[1],
      key: parameters.get('key') ?? '',
      versionId: parameters.get('version') ?? undefined,
    };
  }

  async load() {
    const {place} = this;
    this.head = undefined;
    this.tags = [];
    this.versions = [];
    const general = !isDirectory(place.bucket);
    const headers = {'x-amz-checksum-mode': 'ENABLED'};
    const [head, versions, tags] = await Promise.allSettled([
      // The checksum takes the permission to decrypt, the rest does not.
      readHeaders(place, headers).catch(() => readHeaders(place)),
      general ? listVersions(place.bucket, place.key) : [],
      general ? readTags(this.place) : [],
    ]);
    this.versions = versions.status === 'fulfilled' ? versions.value : [];
    this.tags = tags.status === 'fulfilled' ? tags.value : [];
    if (head.status === 'rejected') {
      throw head.reason;
    }
    this.expiry = await expiryOf(place, head.value).catch(() => undefined);
    this.head = head.value;
  }

  /** @param {string} name */
  header(name) {
    return this.head?.get(name) ?? '';
  }

  back() {
    const {bucket, key} = this.place;
    location.hash = address(['buckets', bucket], {prefix: key.slice(0, key.lastIndexOf('/') + 1)});
  }

  /** @param {'copy' | 'move'} how */
  async relocate(how) {
    const target = await relocate(how, this.place);
    if (target) {
      location.hash = address(['buckets', target.bucket], {key: target.key});
    }
  }

  /** @param {string} [versionId] */
  async delete(versionId) {
    const {bucket, key} = this.place;
    // Delete markers have no lock. If that of a version cannot be read, the node still refuses.
    const lock = versionId ? await readLock({bucket, key, versionId}, Date.now()).catch(() => undefined) : undefined;
    const choice = {bypass: false};
    const done = await openDialog({
      title: versionId ? 'Delete version' : 'Delete object',
      action: 'Delete',
      danger: true,
      content: (refresh) =>
        html`<p>
            <strong class="verbatim">${key}</strong>
            ${versionId || isDirectory(bucket)
              ? 'will be permanently deleted. This cannot be undone.'
              : 'will be deleted. If versioning is enabled, it can be restored.'}
          </p>
          ${lock ? deletionObstacles(lock, choice, refresh) : nothing}`,
      submit: () => deleteObjects(bucket, [{key, versionId}], undefined, choice.bypass),
    });
    if (done) {
      notify('Deleted.');
      await (versionId && this.versions.length > 1 ? this.reload() : this.back());
    }
  }

  /** @param {Entry} version */
  async restore(version) {
    const {bucket, key} = this.place;
    if (await restoreVersion({bucket, key, versionId: version.versionId})) {
      notify('Restored: this version is now the latest.');
      await this.showLatest();
    }
  }

  async showLatest() {
    const {bucket, key} = this.place;
    location.hash = address(['buckets', bucket], {key});
    await this.reload();
  }

  async editTags() {
    const tags = this.tags.map((tag) => ({...tag}));
    const saved = await openDialog({
      title: 'Tags',
      action: 'Save',
      content: (refresh) => tagFields(tags, refresh),
      submit: () => writeTags(this.place, tags),
    });
    if (saved) {
      await this.reload();
    }
  }

  async editMetadata() {
    if (await editMetadata(this.place)) {
      await this.showLatest();
    }
  }

  async download() {
    if (!this.downloading) {
      this.downloading = true;
      await download(this.place);
      this.downloading = false;
    }
  }

  facts() {
    const {expiry} = this;
    const version = this.header('x-amz-version-id');
    const encryption = this.header('x-amz-server-side-encryption');
    const keyArn = this.header('x-amz-server-side-encryption-aws-kms-key-id');
    const checksums = [...(this.head?.entries() ?? [])].filter(
      ([name]) => name.startsWith('x-amz-checksum-') && name !== 'x-amz-checksum-type',
    );
    /** @type {[string, string][]} */
    const facts = [
      ['Size', `${bytes(this.size)} (${number(this.size)} bytes)`],
      ['Modified', dateTime(this.header('last-modified'))],
      ['Type', this.header('content-type')],
      ['Encryption', ENCRYPTIONS[encryption] ?? 'SSE-C'],
      ['KMS key', keyArn],
      ['ETag', this.header('etag').replaceAll('"', '')],
      ...checksums.map(([name, value]) => /** @type {[string, string]} */ ([name.slice(15).toUpperCase(), value])),
      ['Version', version === 'null' ? 'null (written without versioning)' : version],
      ['Replication', this.header('x-amz-replication-status')],
      ['Expires', expiry ? `${dateTime(expiry.date)}, by ${expiry.rule ? `the lifecycle rule “${expiry.rule}”` : 'a lifecycle rule'}` : ''],
    ];
    return facts.filter(([, value]) => value);
  }

  get size() {
    return Number(this.header('content-length'));
  }

  render() {
    const {bucket, key, versionId} = this.place;
    return html`${folderTrail(bucket, key.slice(0, key.lastIndexOf('/') + 1))}
      <div class="title object">
        <h2 class="verbatim">${key.slice(key.lastIndexOf('/', key.length - 2) + 1)}</h2>
        ${versionId ? html`<span class="badge warning">older version</span>` : nothing}
        <button class="primary" ?disabled=${!this.head} aria-busy=${this.downloading} @click=${this.download}>
          ${icon('download')} Download
        </button>
        <button ?disabled=${!this.head} @click=${() => share(this.place, this.header('content-type'))}>
          Share
        </button>
        <button @click=${() => this.relocate('copy')}>Copy</button>
        ${versionId ? nothing : html`<button @click=${() => this.relocate('move')}>Move</button>`}
        <button @click=${() => this.delete(versionId)}>Delete</button>
      </div>
      ${this.problem()} ${this.head ? this.found() : nothing} ${this.history()}`;
  }

  found() {
    const {key} = this.place;
    const type = previewType(key, this.header('content-type'));
    const general = !isDirectory(this.place.bucket);
    return html`${type && this.size > 0
        ? html`<section class="panel" aria-label="Preview">
            <div>
              <object-preview .place=${this.place} .size=${this.size} .type=${type}></object-preview>
            </div>
          </section>`
        : nothing}
      <section class="panel" aria-label="Details">
        <header><h2>Details</h2></header>
        <div>${pairsOf(this.facts())}</div>
      </section>
      ${general ? html`<object-lock .place=${this.place} .head=${this.head}></object-lock>` : nothing}
      ${this.pairs('Metadata', metadataOf(this.head ?? new Headers()), () => this.editMetadata())}
      ${general ? this.pairs('Tags', this.tags, () => this.editTags()) : nothing}
      ${general ? html`<acl-panel .place=${this.place}></acl-panel>` : nothing}`;
  }

  /** @param {string} title @param {Pair[]} pairs @param {() => void} edit */
  pairs(title, pairs, edit) {
    return html`<section class="panel" aria-label=${title}>
      <header>
        <h2>${title}</h2>
        <button aria-label="Edit ${title}" @click=${edit}>Edit</button>
      </header>
      <div>${pairs.length > 0 ? pairsOf(pairs.map(({key, value}) => [key, value])) : 'None'}</div>
    </section>`;
  }

  history() {
    const {bucket, key} = this.place;
    if (this.versions.length < 2 && !this.versions[0]?.deleted) {
      return nothing;
    }
    return html`<section class="panel" aria-label="Versions">
      <header><h2>Versions</h2></header>
      <ul class="versions">
        ${this.versions.map((version) => {
          const {latest, deleted, versionId, modified, size} = version;
          return html`<li>
            <span>
              ${deleted
                ? html`Deleted ${dateTime(modified)}`
                : html`<a href=${address(['buckets', bucket], {key, version: latest ? '' : versionId})}
                      >${dateTime(modified)}</a
                    >
                    <span class="faint">${bytes(size)}</span>`}
              ${latest ? html`<span class="badge good">latest</span>` : nothing}
            </span>
            ${latest || deleted
              ? nothing
              : html`<button class="quiet" @click=${() => this.restore(version)}>Restore</button>`}
            <button class="quiet" @click=${() => this.delete(versionId)}>Delete</button>
          </li>`;
        })}
      </ul>
    </section>`;
  }
}
customElements.define('bucket-object', BucketObject);

/** @param {[string, string][]} pairs */
function pairsOf(pairs) {
  return html`<dl class="facts">
    ${pairs.map(
      ([name, value]) =>
        html`<dt>${name}</dt>
          <dd class=${/^\S{20,}$/.test(value) ? 'verbatim' : 'value'}>${value}</dd>`,
    )}
  </dl>`;
}
