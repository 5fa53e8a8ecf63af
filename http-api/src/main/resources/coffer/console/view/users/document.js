/** The form for the text of a policy, with examples to begin with. */

import {html, nothing} from 'lit';
import {openDialog} from '../../ui/dialog.js';

/** @param {object[]} statements */
function policy(...statements) {
  const Statement = statements.map((one) => ({Effect: 'Allow', ...one}));
  return JSON.stringify({Version: '2012-10-17', Statement}, null, 2);
}

const LIST = {Action: ['s3:ListBucket', 's3:GetBucketLocation'], Resource: 'arn:aws:s3:::BUCKET'};

/** @type {Record<string, string>} */
const EXAMPLES = {
  'Read a bucket': policy(LIST, {Action: 's3:GetObject', Resource: 'arn:aws:s3:::BUCKET/*'}),
  'Read and write a bucket': policy(LIST, {
    Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject', 's3:AbortMultipartUpload'],
    Resource: 'arn:aws:s3:::BUCKET/*',
  }),
  'Use a directory bucket': policy({
    Action: 's3express:CreateSession',
    Resource: 'arn:aws:s3express:*:*:bucket/BUCKET--ZONE--x-s3',
  }),
  'Encrypt and decrypt with a key': policy({
    Action: ['kms:GenerateDataKey', 'kms:Encrypt', 'kms:Decrypt', 'kms:DescribeKey'],
    Resource: 'arn:aws:kms:*:*:key/KEY-ID',
  }),
  'See the audit log': policy({Action: 'cloudtrail:LookupEvents', Resource: '*'}),
};

/**
 * Opens the form.
 *
 * @param {object} options
 * @param {string} options.title
 * @param {string} [options.text] the policy as it is; without it the form asks for a name, too
 * @param {(document: string, name: string) => Promise<unknown>} options.save
 */
export function editDocument({title, text, save}) {
  let shown = text ?? '';
  return openDialog({
    title,
    action: text === undefined ? 'Create policy' : 'Save changes',
    wide: true,
    content: (refresh) =>
      html`${text === undefined
          ? html`<div class="columns">
              <label class="field">
                <span>Name</span>
                <input name="name" required autofocus spellcheck="false" autocomplete="off" maxlength="128" />
              </label>
              <label class="field">
                <span>Template</span>
                <select
                  @change=${(/** @type {globalThis.Event} */ event) => {
                    shown = EXAMPLES[/** @type {HTMLSelectElement} */ (event.target).value] ?? '';
                    refresh();
                  }}
                >
                  <option value="">None</option>
                  ${Object.keys(EXAMPLES).map((name) => html`<option>${name}</option>`)}
                </select>
              </label>
            </div>`
          : nothing}
        <textarea
          class="code"
          name="document"
          aria-label="Policy as JSON"
          required
          spellcheck="false"
          .value=${shown}
          @input=${(/** @type {globalThis.Event} */ event) =>
            (shown = /** @type {HTMLTextAreaElement} */ (event.target).value)}
        ></textarea>`,
    submit: (data) => save(String(data.get('document')), String(data.get('name') ?? '')),
  });
}
