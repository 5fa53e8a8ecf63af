/** The dialogs that create an account and change its key, quota and limits. */

import {html, nothing} from 'lit';
import {iam} from '../../api/iam.js';
import {text} from '../../api/xml.js';
import {copyButton} from '../../ui/copy.js';
import {confirmDanger, openDialog} from '../../ui/dialog.js';
import {countField, sizeField, typed} from './amounts.js';

/** @typedef {import('../../api/accounts.js').Account} Account */

/** The secret is in the answer and nowhere else. @param {Element | undefined} answer */
function showRootKey(answer) {
  const id = text(answer, 'AccessKey/AccessKeyId');
  const secret = text(answer, 'AccessKey/SecretAccessKey');
  return openDialog({
    title: 'Root access key',
    content: () =>
      html`<p>Copy the secret access key now. <strong>It is not shown again.</strong></p>
        <dl class="facts">
          <dt>Access key ID</dt>
          <dd><span class="verbatim">${id}</span> ${copyButton(id, 'Access key ID')}</dd>
          <dt>Secret access key</dt>
          <dd><span class="verbatim">${secret}</span> ${copyButton(secret, 'Secret access key')}</dd>
        </dl>`,
  });
}

/** Returns the ID of the new account; empty if none was created. */
export async function createAccount() {
  /** @type {Element | undefined} */
  let answer;
  const done = await openDialog({
    title: 'Create account',
    action: 'Create account',
    content: () =>
      html`<label class="field">
          <span>Name</span>
          <input name="name" maxlength="63" autocomplete="off" spellcheck="false" required autofocus />
        </label>
        <p class="faint">Lower case letters, digits and hyphens, beginning with a letter.</p>`,
    submit: async (data) => {
      answer = await iam('CreateAccount', {AccountName: String(data.get('name'))});
    },
  });
  if (done) {
    await showRootKey(answer);
  }
  return text(answer, 'Account/AccountId');
}

/** @param {Account} account */
export async function replaceRootKey({id, rootKeyId}) {
  /** @type {Element | undefined} */
  let answer;
  const done = await confirmDanger({
    title: 'Replace root access key',
    text: html`Anyone who uses <strong class="verbatim">${rootKeyId}</strong> loses access at once. The keys
      of the account's users stay.`,
    action: 'Replace key',
    submit: async () => {
      answer = await iam('ReplaceAccountRootKey', {AccountId: id});
    },
  });
  if (done) {
    await showRootKey(answer);
  }
  return done;
}

/** @param {Account} account */
export function editQuota({id, quota}) {
  return openDialog({
    title: 'Quota',
    action: 'Save',
    content: () =>
      html`${sizeField('Size', 'bytes', quota.bytes, 'GiB')} ${countField('Objects', 'objects', quota.objects, 0)}
        <p class="faint">For all buckets of the account together. Leave a field empty for no limit.</p>`,
    submit: (data) =>
      iam('UpdateAccountQuota', {AccountId: id, Bytes: typed(data, 'bytes'), Objects: typed(data, 'objects')}),
  });
}

/**
 * @param {Account} account
 * @param {import('../../api/accounts.js').Limit} limit
 * @param {string} [user] empty to ask for one; absent for the limit of the whole account
 */
export function editLimit({id}, limit, user) {
  return openDialog({
    title: user === undefined ? 'Limit of the account' : `Limit of ${user || 'a user'}`,
    action: 'Save',
    content: () =>
      html`${user === ''
          ? html`<label class="field">
              <span>User name</span>
              <input name="user" autocomplete="off" spellcheck="false" required autofocus />
            </label>`
          : nothing}
        ${countField('Requests per second', 'requests', limit.requests, 1)}
        ${sizeField('Data per second', 'bytes', limit.bytes, 'MiB')}
        <p class="faint">Each node allows this much. Leave a field empty for no limit.</p>`,
    submit: (data) =>
      iam('UpdateAccountLimit', {
        AccountId: id,
        UserName: user === '' ? String(data.get('user')) : user,
        RequestsPerSecond: typed(data, 'requests'),
        BytesPerSecond: typed(data, 'bytes'),
      }),
  });
}
