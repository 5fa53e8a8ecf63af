/** The addresses of views, behind `#/`. */

/**
 * The address of a view, for links.
 *
 * @param {string[]} parts
 * @param {Record<string, string | undefined>} [parameters]
 */
export function address(parts, parameters = {}) {
  const query = new URLSearchParams();
  Object.entries(parameters).forEach(([name, value]) => value && query.set(name, value));
  const path = parts.map(encodeURIComponent).join('/');
  return `#/${path}${query.size > 0 ? '?' + query : ''}`;
}

/**
 * Reads an address.
 *
 * @param {string} hash
 * @returns {import('./view.js').Route}
 */
export function routeOf(hash) {
  const [path, query = ''] = hash.replace(/^#\/?/, '').split('?', 2);
  return {
    parts: path.split('/').filter(Boolean).map(decodeURIComponent),
    parameters: new URLSearchParams(query),
  };
}
