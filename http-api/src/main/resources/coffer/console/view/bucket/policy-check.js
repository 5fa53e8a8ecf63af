/** Tells what a bucket policy would decide before it is saved. */

import {html, nothing} from 'lit';
import {iamList} from '../../api/iam.js';
import {arnOf, isDirectory} from '../../api/s3.js';
import {text} from '../../api/xml.js';
import {errorBox} from '../../ui/error.js';
import {PageElement} from '../../ui/view.js';
import {decide} from '../decision.js';

const ACTIONS = {
  'general purpose': ['s3:GetObject', 's3:PutObject', 's3:DeleteObject', 's3:ListBucket'],
  directory: ['s3express:CreateSession'],
};

class PolicyCheck extends PageElement {
  static properties = {
    policy: {},
    bucket: {},
    who: {state: true},
    decision: {state: true},
    error: {state: true},
  };

  constructor() {
    super();
    this.policy = '';
    this.bucket = '';
    /** @type {{name: string, arn: string}[]} */
    this.who = [];
    this.decision = '';
    /** @type {unknown} */
    this.error = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    void this.load();
  }

  async load() {
    try {
      const lists = await Promise.all([iamList('ListUsers', 'Users'), iamList('ListRoles', 'Roles')]);
      this.who = lists.flat().map((one) => ({
        name: text(one, 'UserName') || text(one, 'RoleName'),
        arn: text(one, 'Arn'),
      }));
    } catch (error) {
      this.error = error;
    }
  }

  async check() {
    const value = (/** @type {string} */ name) =>
      /** @type {HTMLInputElement} */ (this.querySelector(`[data-name=${name}]`)).value;
    this.error = undefined;
    this.decision = '';
    try {
      const action = value('action');
      const key = value('key');
      const onObject = key && !isDirectory(this.bucket) && !action.includes('ListBucket');
      const {answer} = await decide({
        arn: value('who'),
        action,
        resource: arnOf(this.bucket) + (onObject ? `/${key}` : ''),
        policy: this.policy.trim(),
      });
      this.decision = answer;
    } catch (error) {
      this.error = error;
    }
  }

  render() {
    const directory = isDirectory(this.bucket);
    return html`<fieldset class="group">
      <legend>Test this policy</legend>
      ${this.who.length === 0
        ? html`<p class="faint">There are no users or roles to check.</p>`
        : html`<div class="columns">
              <label class="field">
                <span>User or role</span>
                <select data-name="who">
                  ${this.who.map(({name, arn}) => html`<option value=${arn}>${name}</option>`)}
                </select>
              </label>
              <label class="field">
                <span>Action</span>
                <select data-name="action">
                  ${ACTIONS[directory ? 'directory' : 'general purpose'].map(
                    (action) => html`<option>${action}</option>`,
                  )}
                </select>
              </label>
              <label class="field" ?hidden=${directory}>
                <span>Object key</span>
                <input data-name="key" spellcheck="false" value="reports/2026.pdf" />
              </label>
            </div>
            <div class="actions">
              <button type="button" @click=${this.check}>Check</button>
              <strong role="status">${this.decision || nothing}</strong>
            </div>`}
      ${errorBox(this.error)}
    </fieldset>`;
  }
}
customElements.define('policy-check', PolicyCheck);
