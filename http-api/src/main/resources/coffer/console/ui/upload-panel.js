/** The progress of all uploads, beside or above every view. */

import {html, nothing} from 'lit';
import {uploads} from '../api/upload.js';
import {address} from './address.js';
import {messageOf} from './error.js';
import {bytes, counted, duration} from './format.js';
import {icon} from './icons.js';
import {PageElement} from './view.js';

const SHOWN_MAX = 50;
const SPEED_SECONDS = 5;

class UploadPanel extends PageElement {
  static properties = {now: {state: true}, open: {state: true}};

  constructor() {
    super();
    this.now = 0;
    this.open = true;
    /** Sent bytes at the last seconds, for the speed. @type {number[]} */
    this.samples = [];
    this.timer = 0;
    this.onChange = () => this.changed();
  }

  connectedCallback() {
    super.connectedCallback();
    uploads.addEventListener('change', this.onChange);
    window.addEventListener('beforeunload', this.warn);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    uploads.removeEventListener('change', this.onChange);
    window.removeEventListener('beforeunload', this.warn);
    clearInterval(this.timer);
  }

  /** Leaving the page would end the uploads. @param {BeforeUnloadEvent} event */
  warn(event) {
    if (uploads.all.some(({state}) => state === 'running' || state === 'waiting')) {
      event.preventDefault();
    }
  }

  changed() {
    const running = uploads.all.some(({state}) => state === 'running');
    clearInterval(this.timer);
    this.timer = running ? window.setInterval(() => this.tick(), 1000) : 0;
    this.requestUpdate();
  }

  tick() {
    const sent = uploads.all.reduce((sum, upload) => sum + upload.sent, 0);
    this.samples = [...this.samples, sent].slice(-SPEED_SECONDS - 1);
    this.now++;
  }

  /** Bytes a second. */
  speed() {
    const seconds = this.samples.length - 1;
    return seconds > 0 ? Math.max(0, (this.samples[seconds] - this.samples[0]) / seconds) : 0;
  }

  summary() {
    const {all} = uploads;
    const size = all.reduce((sum, {file}) => sum + file.size, 0);
    const sent = all.reduce((sum, upload) => sum + upload.sent, 0);
    const done = all.filter(({state}) => state === 'done').length;
    const failed = all.filter(({state}) => state === 'failed').length;
    const speed = this.speed();
    const running = all.some(({state}) => state === 'running');
    const title =
      done === all.length ? `${counted(done, 'file')} uploaded` : `${done} of ${counted(all.length, 'file')} uploaded`;
    return html`<div>
        <strong role="status">${title}${failed ? `, ${failed} failed` : ''}</strong>
        ${running
          ? html`<p class="faint">
              ${bytes(sent)} of ${bytes(size)}${speed > 0
                ? ` · ${bytes(speed)}/s · ${duration((size - sent) / speed)} left`
                : ''}
            </p>`
          : nothing}
      </div>
      <button
        class="quiet"
        aria-expanded=${this.open}
        aria-label="Files"
        @click=${() => (this.open = !this.open)}
      >
        ${icon('more')}
      </button>
      <button
        class="quiet"
        aria-label=${done === all.length ? 'Close' : 'Cancel all uploads'}
        @click=${() => void uploads.clear()}
      >
        ${icon('close')}
      </button>`;
  }

  /** @param {import('../api/upload.js').Upload} upload */
  row(upload) {
    const {state, key, bucket, file} = upload;
    const name = key.slice(key.lastIndexOf('/') + 1);
    const control =
      state === 'running' || state === 'waiting'
        ? html`<button class="quiet" aria-label="Pause ${name}" @click=${() => uploads.pause(upload)}>
            Pause
          </button>`
        : state === 'done'
          ? html`<a href=${address(['buckets', bucket], {key})}>Open</a>`
          : html`<button
              class="quiet"
              aria-label="${state === 'failed' ? 'Retry' : 'Resume'} ${name}"
              @click=${() => uploads.resume(upload)}
            >
              ${state === 'failed' ? 'Retry' : 'Resume'}
            </button>`;
    return html`<li>
      <div>
        <span class="verbatim">${name}</span>
        ${state === 'failed'
          ? html`<p class="failure">${messageOf(upload.error)}</p>`
          : state === 'done'
            ? nothing
            : html`<progress
                aria-label="Progress of ${name}"
                max=${file.size || 1}
                value=${upload.sent}
              ></progress>`}
      </div>
      ${control}
    </li>`;
  }

  render() {
    const {all} = uploads;
    if (all.length === 0) {
      return nothing;
    }
    const order = ['failed', 'running', 'paused', 'waiting', 'done'];
    const shown = [...all]
      .sort((one, other) => order.indexOf(one.state) - order.indexOf(other.state))
      .slice(0, SHOWN_MAX);
    return html`<section class="uploads" aria-label="Uploads">
      <header>${this.summary()}</header>
      ${this.open
        ? html`<ul>
            ${shown.map((upload) => this.row(upload))}
          </ul>`
        : nothing}
    </section>`;
  }
}
customElements.define('upload-panel', UploadPanel);
