/** The dialog that creates a folder: an empty object whose key ends in a slash. */

import {html} from 'lit';
import {ServiceError} from '../../api/request.js';
import {putDocument} from '../../api/s3.js';
import {openDialog} from '../../ui/dialog.js';

/** Returns whether a folder was created. @param {string} bucket @param {string} prefix of its parent */
export function createFolder(bucket, prefix) {
  return openDialog({
    title: 'Create folder',
    action: 'Create folder',
    content: () =>
      html`<label class="field">
          <span>Folder name</span>
          <input name="name" autocomplete="off" spellcheck="false" required autofocus />
        </label>
        <p class="faint">It will be in <span class="verbatim">${bucket}/${prefix}</span></p>`,
    submit: async (data) => {
      const name = String(data.get('name')).trim().replace(/\/$/, '');
      if (name.split('/').some((part) => ['', '.', '..'].includes(part))) {
        throw new Error('A folder needs a name other than “.” and “..”, before and after each slash.');
      }
      // An object with this key may have content, which must not be replaced.
      const headers = {'content-type': 'application/x-directory', 'if-none-match': '*'};
      await putDocument({bucket, key: `${prefix}${name}/`, headers}, '').catch((error) => {
        throw error instanceof ServiceError && error.status === 412 ? new Error(`The folder ${name} exists already.`) : error;
      });
    },
  });
}
