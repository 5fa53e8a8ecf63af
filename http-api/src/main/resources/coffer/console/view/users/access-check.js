/** Answers "may alice do this?". */

import {html, nothing} from 'lit';
import {errorBox} from '../../ui/error.js';
import {PageElement} from '../../ui/view.js';
import {decideWithKey} from './key-decision.js';

const ACTIONS = [
  's3:GetObject',
  's3:PutObject',
  's3:DeleteObject',
  's3:ListBucket',
  's3:CreateBucket',
  's3:DeleteBucket',
  's3express:CreateSession',
  'kms:Decrypt',
  'kms:GenerateDataKey',
  'kms:ScheduleKeyDeletion',
  'iam:CreateUser',
  'cloudtrail:LookupEvents',
];

class AccessCheck extends PageElement {
  static properties = {arn: {}, name: {}, decision: {state: true}, error: {state: true}};

  constructor() {
    super();
    this.arn = '';
    this.name = '';
    /** @type {import('../decision.js').Decision | undefined} */
    this.decision = undefined;
    /** @type {unknown} */
    this.error = undefined;
  }

  /** @param {SubmitEvent} event */
  async check(event) {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const resource = String(data.get('resource')).trim();
    this.decision = undefined;
    this.error = undefined;
    try {
      this.decision = await decideWithKey({
        arn: this.arn,
        action: String(data.get('action')).trim(),
        resource: resource && arnOf(resource),
      });
    } catch (error) {
      this.error = error;
    }
  }

  render() {
    const {decision} = this;
    return html`<section class="panel" aria-label="Check">
      <header><h2>May <span class="verbatim plain-text">${this.name}</span> do this?</h2></header>
      <div>
        <form class="editor" @submit=${this.check} @input=${() => (this.decision = undefined)}>
          <div class="columns">
            <label class="field">
              <span>Action</span>
              <input
                name="action"
                list="check-actions"
                required
                spellcheck="false"
                autocomplete="off"
                placeholder="s3:GetObject"
              />
            </label>
            <label class="field">
              <span>Resource</span>
              <input
                name="resource"
                spellcheck="false"
                autocomplete="off"
                placeholder="photos/2026/a.jpg, or an ARN"
              />
            </label>
          </div>
          <datalist id="check-actions">
            ${ACTIONS.map((action) => html`<option value=${action}></option>`)}
          </datalist>
          <div class="actions">
            <button>Check</button>
            <strong role="status">
              ${decision ? html`<span class="badge ${decision.style}">${decision.answer}</span>` : nothing}
            </strong>
          </div>
        </form>
        ${decision?.reason ? html`<p class="verbatim plain-text">${decision.reason}</p>` : nothing} ${errorBox(this.error)}
        <p class="faint">
          The check evaluates identity policies, including those of groups, for the action and for the KMS key that the
          bucket uses by default. A bucket policy or key policy can change the result.
        </p>
      </div>
    </section>`;
  }
}
customElements.define('access-check', AccessCheck);

/** Buckets and objects can be named without `arn:aws:s3:::`. @param {string} resource */
function arnOf(resource) {
  return resource === '*' || resource.startsWith('arn:') ? resource : `arn:aws:s3:::${resource}`;
}
