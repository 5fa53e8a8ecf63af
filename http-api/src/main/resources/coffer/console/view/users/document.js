/** The form for the text of a policy, with examples to begin with. */

import {html, nothing} from 'lit';
import {live} from 'lit/directives/live.js';
import '../../ui/bucket-names.js';
import {openDialog} from '../../ui/dialog.js';
import {valueOf} from '../../ui/fields.js';

/** @param {object[]} statements */
function policy(...statements) {
  const Statement = statements.map((one) => ({Effect: 'Allow', ...one}));
  return JSON.stringify({Version: '2012-10-17', Statement}, null, 2);
}

const LIST = {Action: ['s3:ListBucket', 's3:GetBucketLocation'], Resource: 'arn:aws:s3:::BUCKET'};

const OBJECTS = 'arn:aws:s3:::BUCKET/*';
const DIRECTORY_BUCKET = 'arn:aws:s3express:*:*:bucket/BUCKET--ZONE--x-s3';

/**
 * The statement without which objects under a KMS key can be neither read nor written. A bucket's key can change, and
 * its older objects keep theirs. The statement therefore names no key, but applies only when S3 uses one for this bucket.
 *
 * @param {string[]} actions
 * @param {'s3' | 's3express'} service
 * @param {string[]} arns what S3 may put into the encryption context: the bucket's ARN with a bucket key, else the object's
 */
function keysOfBucket(actions, service, arns) {
  return {
    Sid: 'KmsKeysOfThisBucket',
    Action: actions,
    Resource: 'arn:aws:kms:*:*:key/*',
    Condition: {
      StringLike: {'kms:ViaService': `${service}.*.amazonaws.com`, [`kms:EncryptionContext:aws:${service}:arn`]: arns},
    },
  };
}

/** @type {Record<string, string>} */
const EXAMPLES = {
  'Read a bucket': policy(
    LIST,
    {Action: 's3:GetObject', Resource: OBJECTS},
    keysOfBucket(['kms:Decrypt'], 's3', [LIST.Resource, OBJECTS]),
  ),
  'Read and write a bucket': policy(
    LIST,
    {Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject', 's3:AbortMultipartUpload'], Resource: OBJECTS},
    keysOfBucket(['kms:Decrypt', 'kms:GenerateDataKey'], 's3', [LIST.Resource, OBJECTS]),
  ),
  'Use a directory bucket': policy(
    {Action: 's3express:CreateSession', Resource: DIRECTORY_BUCKET},
    keysOfBucket(['kms:Decrypt', 'kms:GenerateDataKey'], 's3express', [DIRECTORY_BUCKET]),
  ),
  'Encrypt and decrypt with a key': policy({
    Action: ['kms:GenerateDataKey', 'kms:Encrypt', 'kms:Decrypt', 'kms:DescribeKey'],
    Resource: 'arn:aws:kms:*:*:key/KEY-ID',
  }),
  'See the audit log': policy({Action: 'cloudtrail:LookupEvents', Resource: '*'}),
};

/**
 * A word in the examples that must be replaced.
 *
 * @typedef {{word: string, before: string, label: string}} Placeholder `before` is the part of the ARN in front of it
 */

/** @type {Placeholder[]} */
const PLACEHOLDERS = [
  {word: 'BUCKET', before: ':s3:::', label: 'Bucket'},
  {word: 'BUCKET--ZONE--x-s3', before: ':bucket/', label: 'Directory bucket'},
  {word: 'KEY-ID', before: ':key/', label: 'Key ID'},
];

/** Capitals are in no name of a bucket and in no ID of a key. */
const UNFILLED = /(?::s3:::|:bucket\/)(BUCKET)(?=["/*]|--)|:bucket\/[^"]*--(ZONE)--|:key\/(KEY-ID)/;

/** Fails for a policy that would be accepted, but apply to nothing. @param {string} policy */
function requireFilled(policy) {
  const word = UNFILLED.exec(policy)?.slice(1).find(Boolean);
  if (word) {
    throw new Error(`The policy still has the placeholder ${word}. Replace it with the real name.`);
  }
}

/**
 * Puts a name in the place of another, so that what else was edited stays.
 *
 * @param {string} policy
 * @param {Placeholder} placeholder
 * @param {string} old empty for the placeholder, as is `name`
 * @param {string} name
 */
function renamed(policy, {before, word}, old, name) {
  const written = (/** @type {string} */ value) => before + JSON.stringify(value || word).slice(1, -1);
  return ['"', '/*"'].reduce((result, end) => result.replaceAll(written(old) + end, () => written(name) + end), policy);
}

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
  /** @type {Placeholder | undefined} that of the chosen example */
  let placeholder;
  let filled = '';
  /** @param {Placeholder} blank @param {() => void} refresh */
  const blankField = (blank, refresh) =>
    html`<label class="field">
      <span>${blank.label}</span>
      <input
        spellcheck="false"
        autocomplete="off"
        list=${blank.word === 'KEY-ID' ? nothing : 'policy-buckets'}
        .value=${filled}
        @input=${(/** @type {globalThis.Event} */ event) => {
          shown = renamed(shown, blank, filled.trim(), valueOf(event).trim());
          filled = valueOf(event);
          refresh();
        }}
      />
      <bucket-names list="policy-buckets" ?directory=${blank.word.endsWith('--x-s3')}></bucket-names>
    </label>`;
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
                    const example = EXAMPLES[valueOf(event)] ?? '';
                    const next = PLACEHOLDERS.find(({before, word}) => example.includes(before + word));
                    filled = next === placeholder ? filled : '';
                    placeholder = next;
                    shown = next ? renamed(example, next, '', filled.trim()) : example;
                    refresh();
                  }}
                >
                  <option value="">None</option>
                  ${Object.keys(EXAMPLES).map((name) => html`<option>${name}</option>`)}
                </select>
              </label>
              ${placeholder ? blankField(placeholder, refresh) : nothing}
            </div>`
          : nothing}
        <textarea
          class="code"
          name="document"
          aria-label="Policy as JSON"
          required
          spellcheck="false"
          .value=${live(shown)}
          @input=${(/** @type {globalThis.Event} */ event) =>
            (shown = /** @type {HTMLTextAreaElement} */ (event.target).value)}
        ></textarea>`,
    submit: (data) => {
      const document = String(data.get('document'));
      requireFilled(document);
      return save(document, String(data.get('name') ?? ''));
    },
  });
}
