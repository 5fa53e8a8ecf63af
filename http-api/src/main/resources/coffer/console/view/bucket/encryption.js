/** The default encryption of a bucket. The words are those of AWS's console, which its documentation names. */

import {html, nothing} from 'lit';
import {parseXml, text, xml} from '../../api/xml.js';
import {icon} from '../../ui/icons.js';
import '../../ui/key-picker.js';

const TYPES = {
  AES256: 'Server-side encryption with Amazon S3 managed keys (SSE-S3)',
  'aws:kms': 'Server-side encryption with AWS Key Management Service keys (SSE-KMS)',
  'aws:kms:dsse': 'Dual-layer server-side encryption with AWS KMS keys (DSSE-KMS)',
};

const KEYS_STAY = 'The names are those of AWS, but the keys stay in Coffer.';

/**
 * @typedef {object} Encryption
 * @property {keyof typeof TYPES} algorithm
 * @property {string} key
 * @property {boolean} bucketKey
 * @property {string} blocked `SSE-C` or `NONE`; empty if it has never been set
 */

/**
 * @param {boolean} directory
 * @returns {import('./config.js').Kind}
 */
export function encryptionKind(directory) {
  return {
    title: 'Server-side encryption settings',
    query: 'encryption',
    about: 'Applies to new objects whose upload does not specify an encryption type. Existing objects are not changed.',
    read,
    write,
    summary: (/** @type {Encryption} */ {algorithm, key, bucketKey, blocked}) =>
      html`<dl class="facts">
        <dt>Encryption type</dt>
        <dd>${TYPES[algorithm]}<br /><span class="faint">${KEYS_STAY}</span></dd>
        ${algorithm === 'AES256'
          ? nothing
          : html`<dt>Encryption key ARN</dt>
              <dd class="verbatim">${key || 'AWS managed key (aws/s3)'}</dd>
              <dt>Bucket Key</dt>
              <dd>${bucketKey || directory ? 'Enabled' : 'Disabled'}</dd>`}
        ${directory
          ? nothing
          : html`<dt>Blocked encryption types</dt>
              <dd>${blocked === 'SSE-C' ? blocked : 'None'}</dd>`}
      </dl>`,
    form: (model, refresh) =>
      html`${form(model, refresh, directory)}${directory ? nothing : blockField(model)}`,
  };
}

/** @param {string} stored @returns {Encryption} */
function read(stored) {
  const root = stored ? parseXml(stored) : undefined;
  const rule = 'Rule/ApplyServerSideEncryptionByDefault/';
  return {
    algorithm: /** @type {keyof typeof TYPES} */ (text(root, rule + 'SSEAlgorithm') || 'AES256'),
    key: text(root, rule + 'KMSMasterKeyID'),
    bucketKey: text(root, 'Rule/BucketKeyEnabled') === 'true',
    blocked: text(root, 'Rule/BlockedEncryptionTypes/EncryptionType'),
  };
}

/** @param {Encryption} encryption */
function write({algorithm, key, bucketKey, blocked}) {
  return xml('ServerSideEncryptionConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/"', {
    Rule: {
      ApplyServerSideEncryptionByDefault: {
        SSEAlgorithm: algorithm,
        KMSMasterKeyID: algorithm === 'AES256' ? undefined : key || undefined,
      },
      BucketKeyEnabled: bucketKey,
      BlockedEncryptionTypes: blocked ? {EncryptionType: blocked} : undefined,
    },
  });
}

/** @param {Encryption} model */
function blockField(model) {
  return html`<label class="check">
    <input
      type="checkbox"
      .checked=${model.blocked === 'SSE-C'}
      @change=${() => (model.blocked = model.blocked === 'SSE-C' ? 'NONE' : 'SSE-C')}
    />
    <span>
      Block SSE-C<br />
      <span class="faint">Rejects uploads that use a customer-provided key.</span>
    </span>
  </label>`;
}

/** @param {Encryption} model @param {() => void} refresh @param {boolean} directory */
function form(model, refresh, directory) {
  const types = /** @type {(keyof typeof TYPES)[]} */ (Object.keys(TYPES));
  return html`<fieldset>
      <legend>Encryption type</legend>
      ${types
        .filter((type) => !directory || type !== 'aws:kms:dsse')
        .map(
          (type) =>
            html`<label class="check">
              <input
                type="radio"
                name="algorithm"
                .checked=${model.algorithm === type}
                @change=${() => {
                  model.algorithm = type;
                  model.bucketKey = type === 'aws:kms' || (directory && type === 'AES256' && model.bucketKey);
                  refresh();
                }}
              />
              ${TYPES[type]}
            </label>`,
        )}
      <p class="faint">${KEYS_STAY}</p>
    </fieldset>
    ${model.algorithm === 'AES256'
      ? nothing
      : html`${directory
            ? html`<div class="notice warning">
                ${icon('warning')}
                <div>
                  <p><strong>A directory bucket can use only one KMS key in its lifetime.</strong></p>
                  <p>
                    Once saved, the bucket can go back to SSE-S3, but never to another key. If that key is
                    deleted, what it encrypted cannot be read again.
                  </p>
                </div>
              </div>`
            : nothing}
          <key-picker
            .value=${model.key}
            ?customerOnly=${directory}
            @change=${(/** @type {Event} */ event) => {
              model.key = /** @type {import('../../ui/key-picker.js').KeyPicker} */ (event.target).value;
            }}
          ></key-picker>
          ${directory || model.algorithm === 'aws:kms:dsse'
            ? nothing
            : html`<label class="check">
                <input
                  type="checkbox"
                  .checked=${model.bucketKey}
                  @change=${() => (model.bucketKey = !model.bucketKey)}
                />
                <span>
                  Bucket Key<br />
                  <span class="faint">Reduces the number of KMS calls.</span>
                </span>
              </label>`}`}`;
}
