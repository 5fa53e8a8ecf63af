/**
 * What outlives a reload of the tab. Uploaded pages may have the console's origin, and can then read
 * `sessionStorage`. So that holds the text only under a one-time pad, and the pad is in the state of
 * the console's own history entries, which no other page gets. Either half alone is random bytes.
 */

const ITEM = 'coffer-session';

/** @type {{id: string, pad: number[]} | undefined} */
let half;

/** @param {number} length */
function random(length) {
  return Array.from(crypto.getRandomValues(new Uint8Array(length)));
}

/** @param {ArrayLike<number>} bytes @param {number[]} pad */
function masked(bytes, pad) {
  return Array.from(bytes, (byte, at) => byte ^ pad[at]);
}

/** Each address is an entry of its own, which begins without state. */
function markEntry() {
  if (history.state?.id !== half?.id) {
    history.replaceState(half ?? null, '');
  }
}
window.addEventListener('popstate', markEntry);
window.addEventListener('hashchange', markEntry);

/** Keeps a value, unless the browser refuses to store anything. @param {unknown} value */
export function keep(value) {
  const bytes = new TextEncoder().encode(JSON.stringify(value));
  half = {id: random(8).join(), pad: random(bytes.length)};
  try {
    sessionStorage.setItem(ITEM, JSON.stringify({id: half.id, bytes: masked(bytes, half.pad)}));
  } catch {
    half = undefined;
  }
  markEntry();
}

/** Returns what was kept before the reload, if anything. @returns {any} */
export function recall() {
  try {
    const {id, bytes} = JSON.parse(sessionStorage.getItem(ITEM) ?? '{}');
    if (id && id === history.state?.id) {
      const value = JSON.parse(
        new TextDecoder().decode(Uint8Array.from(masked(bytes, history.state.pad))),
      );
      half = history.state;
      return value;
    }
  } catch {
    // Another page has overwritten it.
  }
  return undefined;
}

/** Makes the pads in all earlier entries useless, too. */
export function forget() {
  half = undefined;
  sessionStorage.removeItem(ITEM);
  markEntry();
}
