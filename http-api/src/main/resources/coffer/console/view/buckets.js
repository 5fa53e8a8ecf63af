/** The list of buckets. */

import {html} from 'lit';
import {exposureOf} from '../api/exposure.js';
import {Lazy} from '../api/lazy.js';
import {isDenied} from '../api/optional.js';
import {isDirectory, listBuckets, zoneOf} from '../api/s3.js';
import {usages} from '../api/usage.js';
import {address} from '../ui/address.js';
import {exposureBadge} from '../ui/exposure-badge.js';
import {bytes, dateTime, number} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import '../ui/lost-zones.js';
import '../ui/root-key-warning.js';
import {searchField} from '../ui/search.js';
import '../ui/table.js';
import {emptyState, View} from '../ui/view.js';
import {openCreateBucket} from './create-bucket.js';
import {openByName, openForm} from './open-bucket.js';

/** @typedef {import('../api/s3.js').Bucket} Bucket */

const PARTIAL_AFTER_MILLIS = 1000;

class BucketsView extends View {
  static properties = {buckets: {state: true}, filter: {state: true}};

  constructor() {
    super();
    /** @type {Bucket[]} */
    this.buckets = [];
    this.filter = '';
    this.usages = this.newUsages();
    this.exposures = this.newExposures();
    /** Whether the user may not list some kind of bucket. */
    this.denied = false;
    /** @type {import('../ui/table.js').Column<Bucket>[]} */
    this.columns = [
      {
        label: 'Name',
        style: 'main bucket',
        cell: ({name}) =>
          html`${icon('bucket')}<a class="verbatim" href=${address(['buckets', name])}>${name}</a>`,
      },
      {label: 'Access', style: 'access', cell: ({name}) => this.exposure(name)},
      {
        label: 'Type',
        style: 'wide kind',
        cell: ({name}) => (isDirectory(name) ? 'Directory' : 'General purpose'),
      },
      {label: 'Zone', style: 'wide', cell: ({name}) => zoneOf(name) || 'all'},
      {label: 'Objects', style: 'wide number', cell: ({name}) => this.usage(name, 'objects')},
      {label: 'Size', style: 'wide number', cell: ({name}) => this.usage(name, 'bytes')},
      {label: 'Created', style: 'wide time', cell: ({created}) => dateTime(created)},
    ];
  }

  newUsages() {
    return usages(() => (this.buckets = [...this.buckets]));
  }

  newExposures() {
    return new Lazy(exposureOf, () => (this.buckets = [...this.buckets]));
  }

  /** @param {string} bucket */
  exposure(bucket) {
    const exposure = this.exposures.of(bucket);
    return exposure ? exposureBadge(exposure) : html`<span class="faint">–</span>`;
  }

  /** @param {string} bucket @param {'objects' | 'bytes'} unit */
  usage(bucket, unit) {
    const usage = this.usages.of(bucket);
    if (!usage) {
      return html`<span class="faint">–</span>`;
    }
    const text = unit === 'objects' ? number(usage.objects) : bytes(usage.bytes);
    return usage.more ? html`<span title="A lower bound: only the first objects were counted">${text}+</span>` : text;
  }

  async load() {
    this.usages = this.newUsages();
    this.exposures = this.newExposures();
    /** @type {Map<string, Bucket[]>} */
    const found = new Map();
    /** @param {string} kind @param {Bucket[]} buckets */
    const show = (kind, buckets) => {
      found.set(kind, buckets);
      this.buckets = [...found.values()].flat().sort((one, other) => (one.name < other.name ? -1 : 1));
    };
    // Without a zone, the whole list fails late and names that zone. The other zones' buckets need not wait for that.
    const meanwhile = setTimeout(async () => {
      const some = await listBuckets('s3express', {partial: true}).catch(() => undefined);
      if (some && !found.has('s3express')) {
        show('s3express', some);
      }
    }, PARTIAL_AFTER_MILLIS);
    const lists = (/** @type {const} */ (['s3', 's3express'])).map(async (kind) => show(kind, await listBuckets(kind)));
    lists[1].then(
      () => clearTimeout(meanwhile),
      (error) => isDenied(error) && clearTimeout(meanwhile),
    );
    const failures = (await Promise.allSettled(lists)).flatMap((list) => (list.status === 'rejected' ? [list.reason] : []));
    this.denied = failures.some(isDenied);
    const failure = failures.find((reason) => !isDenied(reason));
    if (failure) {
      throw failure;
    }
  }

  async create() {
    const name = await openCreateBucket();
    if (name) {
      location.hash = address(['buckets', name]);
    }
  }

  render() {
    const shown = this.buckets.filter(({name}) => name.includes(this.filter));
    const create = html`<button class="primary" @click=${this.create}>
      ${icon('plus')} Create bucket
    </button>`;
    return html`<div class="title">
        <h1>Buckets</h1>
        ${this.buckets.length > 0
          ? html`${searchField({
                label: 'Find buckets by name',
                placeholder: 'Find by name',
                typed: (text) => (this.filter = text.trim()),
              })}
              <button @click=${openByName}>Open by name</button>`
          : ''}
        ${this.buckets.length > 0 || this.denied ? create : ''}
      </div>
      <lost-zones></lost-zones>
      ${this.problem()}
      ${this.buckets.length > 0
        ? html`<data-table label="Buckets" .columns=${this.columns} .rows=${shown}></data-table>`
        : this.loading || this.error
          ? ''
          : this.denied
            ? openForm('Open a bucket', 'Your policies do not let you list all buckets. Enter the name of one that you may use.')
            : html`${emptyState(
                  'No buckets yet',
                  'Buckets hold your objects, which are files of any size. Their content is always encrypted.',
                  create,
                )}
                <root-key-warning></root-key-warning>`}`;
  }
}
customElements.define('buckets-view', BucketsView);
