/** The move of a general purpose bucket's objects to another KMS key, as a job. */

import {html, nothing} from 'lit';
import {objectsIn} from '../../api/job-role.js';
import {fieldsOf, valueOf} from '../../ui/fields.js';
import '../../ui/key-picker.js';
import {askForJob} from './create.js';

/** @param {string} bucket */
export function reencrypt(bucket) {
  const model = {from: 'key', oldKey: '', newKey: '', bucketKey: true, prefix: ''};
  return askForJob({
    title: 'Re-encrypt',
    name: 're-encrypt',
    content: (refresh) => {
      const {input, select, check} = fieldsOf(model, refresh);
      return html`<p>
          Puts all versions of the objects under another KMS key, without copying their data. Their data keys stay the same,
          so this does not help once those have leaked. Locked versions under SSE-S3 fail. Objects under DSSE-KMS or SSE-C and
          open uploads are left out. Change the bucket’s default encryption first, so that no new objects get the old key.
        </p>
        <div class="columns">
          ${select('from', 'Objects that are under', [
            ['key', 'One KMS key'],
            ['SSE-KMS', 'Any KMS key'],
            ['SSE-S3', 'SSE-S3'],
          ])}
          ${input('prefix', 'Only objects with prefix', {placeholder: 'All objects'})}
        </div>
        ${model.from === 'key'
          ? html`<key-picker
              label="Old key"
              existingOnly
              .value=${model.oldKey}
              @change=${(/** @type {Event} */ event) => (model.oldKey = valueOf(event))}
            ></key-picker>`
          : nothing}
        <key-picker
          label="New key"
          customerOnly
          .value=${model.newKey}
          @change=${(/** @type {Event} */ event) => (model.newKey = valueOf(event))}
        ></key-picker>
        ${check('bucketKey', 'Use a bucket key', 'Saves KMS calls and their audit records.')}`;
    },
    work: () => ({
      description: `Re-encrypt ${bucket}`,
      operation: {
        S3UpdateObjectEncryption: {
          ObjectEncryption: {'SSE-KMS': {KMSKeyArn: model.newKey, BucketKeyEnabled: model.bucketKey}},
        },
      },
      source: bucket,
      prefix: model.prefix,
      encryption: model.from === 'key' ? {'SSE-KMS': {KmsKeyArn: model.oldKey}} : {[model.from]: {}},
    }),
    permissions: () => [{Action: ['s3:UpdateObjectEncryption', 's3:PutObject'], Resource: objectsIn(bucket, model.prefix)}],
  });
}
