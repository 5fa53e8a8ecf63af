/** The metadata of objects, between headers and the pairs that people edit. */

/** @typedef {import('./objects.js').Tag} Pair */

const USER = 'x-amz-meta-';
const SYSTEM = ['cache-control', 'content-disposition', 'content-encoding', 'content-language', 'expires'];

/**
 * The value of a header as text: browsers hand over a character for each byte. Empty if there is none.
 *
 * @param {Headers} headers
 * @param {string} name
 */
export function headerText(headers, name) {
  return utf8(headers.get(name) ?? '');
}

/** @param {string} bytes */
function utf8(bytes) {
  return new TextDecoder().decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

/** Reads the encoded word (RFC 2047) in which S3 returns a value that is not ASCII. @param {string} value */
export function decodedWord(value) {
  const [, base64, quoted] = /^=\?UTF-8\?(?:B\?((?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?)|Q\?([^?]*))\?=$/.exec(value) ?? [];
  if (quoted !== undefined) {
    const byte = (/** @type {string} */ escape) => String.fromCharCode(parseInt(escape.slice(1), 16));
    return utf8(quoted.replaceAll('_', ' ').replace(/=[0-9A-F]{2}/g, byte));
  }
  return base64 === undefined || base64.includes('_') ? value : utf8(atob(base64));
}

/**
 * The metadata of the user and the headers that are kept with an object. Names of the user's have
 * their prefix only where they would be mistaken without it.
 *
 * @param {Headers} headers
 * @returns {Pair[]}
 */
export function metadataOf(headers) {
  return [...headers.keys()]
    .filter((name) => name.startsWith(USER) || SYSTEM.includes(name))
    .map((name) => {
      const value = headerText(headers, name);
      if (SYSTEM.includes(name)) {
        return {key: name, value};
      }
      const short = name.slice(USER.length);
      return {key: headerName(short) === name ? short : name, value: decodedWord(value)};
    });
}

/** @param {string} key */
function headerName(key) {
  const name = key.trim().toLowerCase();
  return SYSTEM.includes(name) || name.startsWith(USER) ? name : USER + name;
}

/**
 * The headers that give an object this metadata. Fails for names that cannot be sent.
 *
 * @param {string} type
 * @param {Pair[]} pairs
 * @returns {Record<string, string>}
 */
export function metadataHeaders(type, pairs) {
  /** @type {Record<string, string>} */
  const headers = type ? {'content-type': type} : {};
  for (const {key, value} of pairs) {
    const name = headerName(key);
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name)) {
      throw new Error(`“${key}” is not a valid key: use letters from a to z, digits and hyphens.`);
    }
    if (name in headers) {
      throw new Error(`“${key}” appears twice: remove one.`);
    }
    headers[name] = value;
  }
  return headers;
}
