/** The CORS rules of a bucket. */

import {html} from 'lit';
import {all, text} from '../../api/xml.js';
import {rulesOf} from './rules.js';

const METHODS = ['GET', 'HEAD', 'PUT', 'POST', 'DELETE'];

/**
 * @typedef {object} Rule
 * @property {string} id
 * @property {string} origins one a line, as are the headers
 * @property {string[]} methods
 * @property {string} headers
 * @property {string} exposed
 * @property {string} seconds
 */

/** @returns {import('./config.js').Kind} */
export function corsKind() {
  return {
    title: 'Cross-origin resource sharing (CORS)',
    query: 'cors',
    about: 'Lets web pages from other origins read responses from this bucket. It grants no access by itself.',
    ...rulesOf({
      root: 'CORSConfiguration',
      element: 'CORSRule',
      read: readRule,
      write: writeRule,
      sentence: ({methods, origins}) =>
        html`${methods.join(', ')} from
          <span class="verbatim">${origins.replaceAll('\n', ', ')}</span>`,
      fields,
      create: () => ({...readRule(undefined), methods: ['GET']}),
    }),
  };
}

/** @param {Element | undefined} rule @returns {Rule} */
function readRule(rule) {
  const values = (/** @type {string} */ name) => all(rule, name).map((one) => one.textContent ?? '');
  return {
    id: text(rule, 'ID'),
    origins: values('AllowedOrigin').join('\n'),
    methods: values('AllowedMethod'),
    headers: values('AllowedHeader').join('\n'),
    exposed: values('ExposeHeader').join('\n'),
    seconds: text(rule, 'MaxAgeSeconds'),
  };
}

/** @param {Rule} rule */
function writeRule(rule) {
  const lines = (/** @type {string} */ value) =>
    value
      .split('\n')
      .map((line) => line.trim())
      .filter(Boolean);
  return {
    ID: rule.id || undefined,
    AllowedHeader: lines(rule.headers),
    AllowedMethod: rule.methods,
    AllowedOrigin: lines(rule.origins),
    ExposeHeader: lines(rule.exposed),
    MaxAgeSeconds: rule.seconds || undefined,
  };
}

/** @param {Rule} rule @param {() => void} remove */
function fields(rule, remove) {
  /** @param {'origins' | 'headers' | 'exposed'} name @param {string} label @param {string} example */
  const field = (name, label, example) =>
    html`<label class="field">
      <span>${label}</span>
      <textarea
        rows="2"
        spellcheck="false"
        placeholder=${example}
        ?required=${name === 'origins'}
        .value=${rule[name]}
        @input=${(/** @type {InputEvent} */ event) =>
          (rule[name] = /** @type {HTMLTextAreaElement} */ (event.target).value)}
      ></textarea>
    </label>`;
  return html`<fieldset class="group">
    <legend>Rule</legend>
    <div class="columns">
      ${field('origins', 'Allowed origins, one per line', 'https://app.example.com')}
      ${field('headers', 'Allowed headers, one per line', '*')}
      ${field('exposed', 'Exposed response headers', 'ETag')}
    </div>
    <div class="actions" role="group" aria-label="Methods">
      ${METHODS.map(
        (method) =>
          html`<label class="check">
            <input
              type="checkbox"
              .checked=${rule.methods.includes(method)}
              @change=${(/** @type {Event} */ event) => {
                const on = /** @type {HTMLInputElement} */ (event.target).checked;
                rule.methods = METHODS.filter((one) =>
                  one === method ? on : rule.methods.includes(one),
                );
              }}
            />
            ${method}
          </label>`,
      )}
      <button type="button" class="quiet" @click=${remove}>Remove rule</button>
    </div>
  </fieldset>`;
}
