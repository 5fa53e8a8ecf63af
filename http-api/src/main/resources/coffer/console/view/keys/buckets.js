/** The buckets that encrypt with a key by default. */

import {html, nothing} from 'lit';
import {listBuckets, s3} from '../../api/s3.js';
import {all, first, parseXml, text} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import {errorBox} from '../../ui/error.js';
import {counted, number} from '../../ui/format.js';
import {icon} from '../../ui/icons.js';
import {PageElement} from '../../ui/view.js';

/** How many buckets are asked at the same time. */
const CALLS_MAX = 4;
const MANAGED = 'alias/aws/s3';

/** Property `names`: the key's ID, ARN and aliases, by any of which a bucket may call it. */
class KeyBuckets extends PageElement {
  static properties = {
    names: {attribute: false},
    found: {state: true},
    asked: {state: true},
    total: {state: true},
    error: {state: true},
  };

  constructor() {
    super();
    /** @type {string[]} */
    this.names = [];
    /** @type {string[]} */
    this.found = [];
    this.asked = 0;
    this.refused = 0;
    /** @type {number | undefined} */
    this.total = undefined;
    /** @type {unknown} */
    this.error = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    void this.load();
  }

  async load() {
    this.error = undefined;
    this.found = [];
    this.asked = this.refused = 0;
    try {
      const kinds = await Promise.all([listBuckets('s3'), listBuckets('s3express')]);
      const buckets = kinds.flat().map(({name}) => name);
      this.total = buckets.length;
      const waiting = buckets.values();
      const worker = async () => {
        for (const bucket of waiting) {
          if (!this.isConnected) {
            return;
          }
          await this.ask(bucket);
        }
      };
      await Promise.all(Array.from({length: CALLS_MAX}, worker));
    } catch (error) {
      this.error = error;
    }
  }

  /** @param {string} bucket */
  async ask(bucket) {
    try {
      const answer = await s3({bucket, query: {encryption: ''}});
      const rules = all(parseXml(await answer.text()), 'Rule');
      const depends = rules.some((rule) => {
        const chosen = first(rule, 'ApplyServerSideEncryptionByDefault');
        const byKms = text(chosen, 'SSEAlgorithm').startsWith('aws:kms');
        return byKms && this.names.includes(text(chosen, 'KMSMasterKeyID') || MANAGED);
      });
      if (depends) {
        this.found = [...this.found, bucket].sort();
      }
    } catch {
      this.refused++;
    }
    this.asked++;
  }

  render() {
    const {found, asked, total, refused} = this;
    const done = total !== undefined && asked === total;
    return html`${errorBox(this.error, () => void this.load())}
      ${found.length > 0
        ? html`<ul class="plain chips">
            ${found.map(
              (bucket) =>
                html`<li>
                  ${icon('bucket')}
                  <a class="verbatim" href=${address(['buckets', bucket], {tab: 'properties'})}>${bucket}</a>
                </li>`,
            )}
          </ul>`
        : done
          ? html`<p>No bucket encrypts with this key by default.</p>`
          : nothing}
      ${!done && !this.error
        ? html`<p class="faint" role="status">
            Checking buckets: ${number(asked)} of ${total === undefined ? '…' : number(total)}
          </p>`
        : nothing}
      ${done && refused > 0
        ? html`<p class="faint">
            You cannot view the encryption settings of ${counted(refused, 'other bucket')}, which may depend on it too.
          </p>`
        : nothing}`;
  }
}
customElements.define('key-buckets', KeyBuckets);
