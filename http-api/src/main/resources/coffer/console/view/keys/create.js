/** The form for a new KMS key. */

import {html, nothing} from 'lit';
import {kms} from '../../api/kms.js';
import {openDialog} from '../../ui/dialog.js';
import {notify} from '../../ui/notify.js';

const RSA = ['RSA_2048', 'RSA_3072', 'RSA_4096'];
const NIST = ['ECC_NIST_P256', 'ECC_NIST_P384', 'ECC_NIST_P521'];

/** The first is what most people want. */
const KINDS = [
  {
    usage: 'ENCRYPT_DECRYPT',
    title: 'Encrypt and decrypt',
    text: 'A symmetric key for buckets and application data. This is the usual choice.',
    specs: ['SYMMETRIC_DEFAULT'],
  },
  {
    usage: 'SIGN_VERIFY',
    title: 'Sign',
    text: 'A key pair. Coffer signs; anyone with the public key can verify.',
    specs: [
      ...NIST,
      ...RSA,
      'ECC_NIST_EDWARDS25519',
      'ECC_SECG_P256K1',
      'ML_DSA_44',
      'ML_DSA_65',
      'ML_DSA_87',
      'SM2',
    ],
  },
  {
    usage: 'ENCRYPT_DECRYPT',
    title: 'Encrypt with a public key',
    text: 'A key pair. Others encrypt without access to Coffer; only Coffer decrypts. Not for buckets.',
    specs: [...RSA, 'SM2'],
  },
  {
    usage: 'GENERATE_VERIFY_MAC',
    title: 'Generate and verify MACs',
    text: 'An HMAC key, for example to authenticate tokens.',
    specs: ['HMAC_256', 'HMAC_384', 'HMAC_512', 'HMAC_224'],
  },
  {
    usage: 'KEY_AGREEMENT',
    title: 'Key agreement',
    text: 'A key pair. Derives a shared secret with another party’s public key (ECDH).',
    specs: [...NIST, 'SM2'],
  },
];

/** Returns the ID of the new key, or undefined if there is none. @returns {Promise<string | undefined>} */
export async function openCreateKey() {
  let kind = KINDS[0];
  /** @type {string | undefined} */
  let created;
  await openDialog({
    title: 'Create key',
    action: 'Create key',
    content: (refresh) =>
      html`<label class="field">
          <span>Name</span>
          <input name="name" required autofocus spellcheck="false" autocomplete="off" maxlength="250" />
          <span class="faint">An alias, which can point to another key later: letters, digits, / _ -</span>
        </label>
        <label class="field">
          <span>Description</span>
          <input name="description" autocomplete="off" maxlength="8192" />
        </label>
        <fieldset>
          <legend>Key usage</legend>
          ${KINDS.map(
            (one) =>
              html`<label class="check">
                <input
                  type="radio"
                  name="kind"
                  .checked=${one === kind}
                  @change=${() => ((kind = one), refresh())}
                />
                <span>${one.title}<br /><span class="faint">${one.text}</span></span>
              </label>`,
          )}
        </fieldset>
        ${kind === KINDS[0]
          ? html`<label class="check">
              <input type="checkbox" name="rotate" checked />
              <span>
                Rotate automatically every year<br />
                <span class="faint">New data gets new key material. Existing data stays readable.</span>
              </span>
            </label>`
          : html`<label class="field">
              <span>Spec</span>
              <select name="spec">
                ${kind.specs.map((spec) => html`<option>${spec}</option>`)}
              </select>
            </label>`}
        ${created
          ? html`<p class="notice">The key was created, but some of its settings were not saved. Try again.</p>`
          : nothing}`,
    submit: async (data) => {
      // The key stays if a name is refused, so that another attempt creates no second one.
      created ??= (
        await kms('CreateKey', {
          Description: data.get('description'),
          KeySpec: data.get('spec') ?? kind.specs[0],
          KeyUsage: kind.usage,
        })
      ).KeyMetadata.KeyId;
      await kms('CreateAlias', {AliasName: `alias/${data.get('name')}`, TargetKeyId: created});
      if (data.has('rotate')) {
        await kms('EnableKeyRotation', {KeyId: created});
      }
      notify('Key created.');
    },
  });
  return created;
}
