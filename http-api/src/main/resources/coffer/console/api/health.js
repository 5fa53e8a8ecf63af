/** The status of the store, kept current while somebody is signed in. */

import {clusterStatus, isClosed, readiness} from './status.js';

const PAUSE_MILLIS = 10_000;

/** Tells with the event `change` that the node was asked again. */
class Health extends EventTarget {
  /** The last one that was read. @type {import('./status.js').Status | undefined} */
  status;
  /** When that was, in milliseconds. */
  readAt = 0;
  /** Why the last question failed; `status` is then out of date. @type {unknown} */
  error;
  /** Why the user may not read the status. Only the node's readiness is then followed. @type {unknown} */
  refusal;
  /** Stands for the time from a sign-in to the sign-out. @type {{asking?: Promise<void>, timer?: number} | undefined} */
  #watch;

  constructor() {
    super();
    document.addEventListener('visibilitychange', () => void this.refresh());
  }

  start() {
    this.#watch = {};
    void this.refresh();
  }

  /** Forgets everything: the next user may see less. */
  stop() {
    clearTimeout(this.#watch?.timer);
    this.#watch = this.status = this.error = this.refusal = undefined;
  }

  /** Whether there is present evidence that the store is healthy. */
  get good() {
    return this.status?.healthy === true && !this.error;
  }

  /** Asks now, unless nobody looks. Never fails. */
  async refresh() {
    const watch = this.#watch;
    if (!watch || document.hidden) {
      return;
    }
    clearTimeout(watch.timer);
    watch.asking ??= this.#ask().then((found) => {
      watch.asking = undefined;
      if (watch === this.#watch) {
        Object.assign(this, found);
        watch.timer = setTimeout(() => void this.refresh(), PAUSE_MILLIS);
        this.dispatchEvent(new Event('change'));
      }
    });
    await watch.asking;
  }

  async #ask() {
    try {
      if (this.refusal) {
        await readiness();
        return {error: undefined};
      }
      return {status: await clusterStatus(), readAt: Date.now(), error: undefined};
    } catch (error) {
      return isClosed(error) ? {status: undefined, error: undefined, refusal: this.refusal ?? error} : {error};
    }
  }
}

export const health = new Health();

/** Renders an element again whenever the node was asked. @param {import('lit').ReactiveElement} element */
export function followHealth(element) {
  const changed = () => element.requestUpdate();
  element.addController({
    hostConnected: () => health.addEventListener('change', changed),
    hostDisconnected: () => health.removeEventListener('change', changed),
  });
}
