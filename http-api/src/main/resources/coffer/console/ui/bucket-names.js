/** The names of buckets as suggestions for a field. */

import {html} from 'lit';
import {listBuckets} from '../api/s3.js';
import {PageElement} from './view.js';

const SUGGESTED_MAX = 1000;

/** Attributes: `list`, the ID that fields name, and `directory` for directory buckets. */
class BucketNames extends PageElement {
  static properties = {list: {}, directory: {type: Boolean}, names: {state: true}};

  constructor() {
    super();
    this.list = '';
    this.directory = false;
    /** @type {string[]} */
    this.names = [];
  }

  /** @param {import('lit').PropertyValues} changed */
  willUpdate(changed) {
    if (changed.has('directory')) {
      void this.load();
    }
  }

  async load() {
    // Whoever may not list buckets can still name one.
    const buckets = await listBuckets(this.directory ? 's3express' : 's3', {partial: true}).catch(() => []);
    this.names = buckets.slice(0, SUGGESTED_MAX).map(({name}) => name);
  }

  render() {
    return html`<datalist id=${this.list}>${this.names.map((name) => html`<option value=${name}></option>`)}</datalist>`;
  }
}
customElements.define('bucket-names', BucketNames);
