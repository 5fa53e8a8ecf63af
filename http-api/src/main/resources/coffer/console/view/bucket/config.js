/** A configuration of a bucket. */

import {ServiceError} from '../../api/request.js';
import {putDocument, s3} from '../../api/s3.js';
import {ConfigPanel} from '../../ui/config-panel.js';

/**
 * `query` is the subresource, such as `cors`. `none` is the text that turns off what cannot be deleted.
 *
 * @typedef {import('../../ui/config-panel.js').Kind & {query: string, none?: string}} Kind
 */

/** Properties: `bucket` and `kind`. */
export class BucketConfig extends ConfigPanel {
  static properties = {bucket: {}};

  constructor() {
    super();
    this.bucket = '';
  }

  get call() {
    const {query} = /** @type {Kind} */ (this.kind);
    return {bucket: this.bucket, query: {[query]: ''}};
  }

  async fetch() {
    try {
      return await (await s3(this.call)).text();
    } catch (error) {
      if (error instanceof ServiceError && error.status === 404 && error.code !== 'NoSuchBucket') {
        return '';
      }
      throw error;
    }
  }

  /** @param {string} body */
  async store(body) {
    const sent = body || /** @type {Kind} */ (this.kind).none;
    await (sent ? putDocument(this.call, sent) : s3({...this.call, method: 'DELETE'}));
  }
}
customElements.define('bucket-config', BucketConfig);
