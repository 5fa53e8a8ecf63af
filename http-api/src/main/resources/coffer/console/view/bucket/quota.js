/** The quota of a bucket, and the use against it. */

import {html} from 'lit';
import {NAMESPACE} from '../../api/s3.js';
import {first, parseXml, text, xml} from '../../api/xml.js';
import {bytes, number} from '../../ui/format.js';
import {countField, gauge, share, sizeField, typed} from '../accounts/amounts.js';
import {BucketConfig} from './config.js';

/** In a quota, undefined stands for no limit. @typedef {{bytes?: number, objects?: number}} Amounts */

/** @param {Element | undefined} parent @returns {Amounts} */
function amounts(parent) {
  const amount = (/** @type {string} */ name) => (text(parent, name) ? Number(text(parent, name)) : undefined);
  return {bytes: amount('Bytes'), objects: amount('Objects')};
}

/** @param {Amounts} quota */
function write({bytes: most, objects}) {
  return most === undefined && objects === undefined
    ? ''
    : xml(`QuotaConfiguration ${NAMESPACE}`, {Bytes: most, Objects: objects});
}

/** @param {string} label @param {keyof Amounts} name @param {Amounts} use @param {Amounts} quota */
function fact(label, name, use, quota) {
  const limit = quota[name];
  const full = limit !== undefined && (use[name] ?? -1) >= limit;
  return html`<dt>${label}</dt>
    <dd>
      ${share(use[name], limit, name === 'bytes' ? bytes : number)}${limit === undefined ? ', no quota' : ''}
      ${full ? html`<span class="badge danger">Full</span>` : ''} ${gauge(`${label} used`, use[name], limit)}
    </dd>`;
}

/**
 * Fields that write to the model. Draw them only once for it, or a redraw would change the unit under a typed number.
 *
 * @param {Amounts} model
 */
function fields(model) {
  const changed = (/** @type {Event} */ event) => {
    const data = new FormData(/** @type {HTMLInputElement} */ (event.target).form ?? undefined);
    for (const name of /** @type {const} */ (['bytes', 'objects'])) {
      const value = typed(data, name);
      model[name] = value === 'none' ? undefined : value;
    }
  };
  return html`<div class="editor" @input=${changed}>
    ${sizeField('Size', 'bytes', model.bytes, 'GiB')} ${countField('Objects', 'objects', model.objects, 0)}
  </div>`;
}

/** Property: `bucket`. */
class BucketQuota extends BucketConfig {
  static properties = {...BucketConfig.properties, use: {state: true}};

  constructor() {
    super();
    /** @type {Amounts} */
    this.use = {};
    /** @type {WeakMap<Amounts, unknown>} */
    const drawn = new WeakMap();
    /** @type {import('./config.js').Kind} */
    this.kind = {
      title: 'Quota',
      query: 'quota',
      about:
        'Writes that would exceed a quota are refused; deletes always work. Older versions, delete markers and unfinished uploads count.',
      read: (stored) => amounts(stored ? parseXml(stored) : undefined),
      write,
      summary: (quota) =>
        html`<dl class="facts">
          ${fact('Size', 'bytes', this.use, quota)} ${fact('Objects', 'objects', this.use, quota)}
        </dl>`,
      form: (model) => drawn.get(model) ?? drawn.set(model, fields(model)).get(model),
    };
  }

  /** The answer also has the use, which is not part of what is edited. */
  async fetch() {
    const answer = parseXml(await super.fetch());
    this.use = amounts(first(answer, 'Use'));
    return write(amounts(answer));
  }
}
customElements.define('bucket-quota', BucketQuota);
