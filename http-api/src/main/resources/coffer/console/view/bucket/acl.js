/** The ACL of a bucket or an object. */

import {html, nothing} from 'lit';
import {aclOf, aclXml, AUTHENTICATED, EVERYONE, LOG_DELIVERY, publicGrants} from '../../api/acl.js';
import {HIDDEN, ifAny, isDenied} from '../../api/optional.js';
import {putDocument, s3, s3Xml} from '../../api/s3.js';
import {parseXml, text} from '../../api/xml.js';
import {ConfigPanel} from '../../ui/config-panel.js';
import {fieldsOf, verbatim} from '../../ui/fields.js';
import {icon} from '../../ui/icons.js';

/** @typedef {import('../../api/acl.js').Acl} Acl */
/** @typedef {import('../../api/acl.js').Grant} Grant */
/** @typedef {import('../../ui/fields.js').Choice} Choice */

/** @type {Record<string, string>} */
const GROUPS = {
  [EVERYONE]: 'Everyone',
  [AUTHENTICATED]: 'Authenticated users of any account',
  [LOG_DELIVERY]: 'Log delivery',
};

/** @type {Choice[]} */
const OF_BOTH = [['READ_ACP', 'Read ACL'], ['WRITE_ACP', 'Write ACL'], ['FULL_CONTROL', 'Full control']];
/** @type {Choice[]} */
const OF_BUCKET = [['READ', 'List objects'], ['WRITE', 'Write and delete objects'], ...OF_BOTH];
/** @type {Choice[]} */
const OF_OBJECT = [['READ', 'Read object'], ...OF_BOTH];

/** Empty for another account. @param {Acl} acl @param {string} grantee */
function nameOf({owner}, grantee) {
  return grantee === owner ? 'Owner' : Object.hasOwn(GROUPS, grantee) ? GROUPS[grantee] : '';
}

/** @param {Grant} grant @param {Choice[]} choices */
function allowed({permissions}, choices) {
  return permissions.map((one) => choices.find(([value]) => value === one)?.[1] ?? one).join(', ');
}

/** @param {Acl} acl @param {Choice[]} choices @param {boolean} ignored whether public grants are */
function summary(acl, choices, ignored) {
  const exposing = publicGrants(acl);
  const badge = ignored
    ? html`<span class="badge">ignored: public access is blocked</span>`
    : html`<span class="badge exposed">Public</span>`;
  return acl.grants.length === 0
    ? html`<p>No grants</p>`
    : html`<ul class="plain">
        ${acl.grants.map(
          (grant) =>
            html`<li>
              <strong>${nameOf(acl, grant.grantee) || verbatim(grant.grantee)}:</strong> ${allowed(grant, choices)}
              ${exposing.includes(grant) ? badge : nothing}
            </li>`,
        )}
      </ul>`;
}

/** @param {Acl & {rows?: (Grant & {name: string})[]}} acl @param {Choice[]} choices @param {() => void} refresh */
function form(acl, choices, refresh) {
  // The owner and the groups always have a row; one without permissions is not written.
  const usual = [acl.owner, ...Object.keys(GROUPS)];
  const rows = (acl.rows ??= [
    ...usual.map((grantee) => acl.grants.find((one) => one.grantee === grantee) ?? {grantee, permissions: []}),
    ...acl.grants.filter(({grantee}) => !usual.includes(grantee)),
  ].map((grant) => ({...grant, name: nameOf(acl, grant.grantee)})));
  acl.grants = rows;
  return html`${rows.map((row, i) => {
      const {input, checks} = fieldsOf(row, refresh);
      return html`<fieldset class=${row.name ? '' : 'group'}>
        <legend>${row.name || 'Another account'}</legend>
        ${row.name ? nothing : input('grantee', 'Canonical user ID', {required: true, hint: 'The owner’s ID in that account’s list of buckets.'})}
        ${checks('permissions', `Permissions of ${row.name || 'the account'}`, choices)}
        ${row.name
          ? nothing
          : html`<div><button type="button" class="quiet" @click=${() => (rows.splice(i, 1), refresh())}>Remove account</button></div>`}
      </fieldset>`;
    })}
    <div>
      <button type="button" @click=${() => (rows.push({grantee: '', permissions: ['READ'], name: ''}), refresh())}>
        ${icon('plus')} Add account
      </button>
    </div>`;
}

/** Asks before the public gets a permission. @param {Acl} before @param {Acl} after @param {Choice[]} choices */
function warning(before, after, choices) {
  const had = publicGrants(before).flatMap(({grantee, permissions}) => permissions.map((one) => grantee + one));
  const wider = publicGrants(after).filter(({grantee, permissions}) => permissions.some((one) => !had.includes(grantee + one)));
  const grants = wider.map((grant) => `${GROUPS[grant.grantee]}: ${allowed(grant, choices)}.`).join(' ');
  return grants
    ? {title: 'Grant public access', action: 'Grant public access', text: `This ACL opens access to people you do not know. ${grants}`}
    : undefined;
}

/** Property: `place`, a bucket with or without a key. */
class AclPanel extends ConfigPanel {
  static properties = {place: {attribute: false}};

  constructor() {
    super();
    /** @type {{bucket: string, key?: string, versionId?: string}} */
    this.place = {bucket: ''};
    /** What is said in place of the grants. */
    this.instead = '';
    this.ignored = false;
    const choices = () => (this.place.key ? OF_OBJECT : OF_BUCKET);
    /** @type {import('../../ui/config-panel.js').Kind} */
    this.kind = {
      title: 'Access control list (ACL)',
      about: 'Grants access to accounts and groups, in addition to policies.',
      read: (stored) => aclOf(stored ? parseXml(stored) : undefined),
      write: aclXml,
      summary: (acl) => (this.instead ? html`<p>${this.instead}</p>` : summary(acl, choices(), this.ignored)),
      form: (acl, refresh) => form(acl, choices(), refresh),
      warning: (before, after) => warning(before, after, choices()),
    };
  }

  get call() {
    const {versionId, ...place} = this.place;
    return {...place, query: {acl: '', versionId}};
  }

  /** A text in a setting of the bucket; empty if it is absent or hidden. @param {string} name @param {string} path */
  async setting(name, path) {
    const root = await ifAny(s3Xml({bucket: this.place.bucket, query: {[name]: ''}}));
    return root === HIDDEN ? '' : text(root, path);
  }

  async fetch() {
    const [stored, instead] = await this.readOrExplain();
    this.instead = instead;
    this.fixed = instead !== '';
    this.requestUpdate();
    return stored;
  }

  async readOrExplain() {
    if ((await this.setting('ownershipControls', 'Rule/ObjectOwnership')) === 'BucketOwnerEnforced') {
      return ['', 'ACLs are disabled by the bucket’s Object Ownership.'];
    }
    try {
      const stored = await (await s3(this.call)).text();
      this.ignored = (await this.setting('publicAccessBlock', 'IgnorePublicAcls')) === 'true';
      return [stored, ''];
    } catch (error) {
      if (isDenied(error)) {
        return ['', 'Your policies do not let you read this ACL.'];
      }
      throw error;
    }
  }

  /** @param {string} body */
  async store(body) {
    if (!body) {
      throw new Error('An ACL cannot be deleted. Remove its grants instead.');
    }
    await putDocument(this.call, body);
  }
}
customElements.define('acl-panel', AclPanel);
