/** Keys of KMS in words. */

import {html} from 'lit';

/**
 * The metadata of a key, as DescribeKey answers.
 *
 * @typedef {object} KeyMetadata
 * @property {string} KeyId
 * @property {string} Arn
 * @property {string} KeyState
 * @property {string} KeySpec
 * @property {string} KeyUsage
 * @property {string} KeyManager
 * @property {string} Description
 * @property {string} Origin
 * @property {number} CreationDate in seconds
 * @property {number} [DeletionDate] in seconds
 */

/** @type {Record<string, [string, string]>} */
const STATES = {
  Enabled: ['Enabled', 'good'],
  Disabled: ['Disabled', 'warning'],
  PendingDeletion: ['Pending deletion', 'danger'],
  PendingImport: ['Pending import', 'warning'],
};

/** @param {string} state */
export function stateBadge(state) {
  const [text, style] = STATES[state] ?? [state, ''];
  return html`<span class="badge ${style}">${text}</span>`;
}

/** What a key does. @param {{KeyUsage: string, KeySpec: string}} key */
export function use({KeyUsage, KeySpec}) {
  return (
    {
      ENCRYPT_DECRYPT: KeySpec === 'SYMMETRIC_DEFAULT' ? 'Encrypt' : 'Encrypt with a public key',
      SIGN_VERIFY: 'Sign',
      GENERATE_VERIFY_MAC: 'Generate and verify MACs',
      KEY_AGREEMENT: 'Key agreement',
    }[KeyUsage] ?? KeyUsage
  );
}

/** An alias without its prefix. @param {string} alias */
export function aliasName(alias) {
  return alias.replace(/^alias\//, '');
}

/** KMS gives times in seconds. @param {number | undefined} seconds */
export function millis(seconds) {
  return seconds === undefined ? undefined : seconds * 1000;
}
