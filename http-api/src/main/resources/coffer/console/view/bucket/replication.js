/** The rules by which a bucket replicates to other sites. */

import {html} from 'lit';
import {NAMESPACE, s3} from '../../api/s3.js';
import {all, first, parseXml, text, xml} from '../../api/xml.js';
import {fieldsOf, verbatim, warningBox} from '../../ui/fields.js';
import '../../ui/list-field.js';
import {BucketConfig} from './config.js';
import {rulesOf} from './rules.js';
import {sites} from './targets.js';

const SITE = 'arn:coffer:site:::';

/**
 * @typedef {object} Rule
 * @property {string} id
 * @property {boolean} enabled
 * @property {string} priority
 * @property {string} prefix
 * @property {boolean} tagged whether it also filters by tags, which only the text shows
 * @property {boolean} markers
 * @property {string} site empty for a bucket in this store, which only the text can name
 * @property {string} bucket
 * @property {string} kmsKey
 */

const RULES = rulesOf({
  root: 'ReplicationConfiguration',
  element: 'Rule',
  read: readRule,
  write: writeRule,
  sentence,
  fields,
  create: (number) => ({...readRule(undefined), enabled: true, priority: String(number), markers: false}),
});

/** @type {import('./config.js').Kind} */
export const REPLICATION = {
  title: 'Replication',
  query: 'replication',
  about:
    'Copies new versions to a bucket at another site, which an operator has added. Both buckets need versioning. Deletions of versions are never copied.',
  ...RULES,
  write: (/** @type {{rules: Rule[]}} */ {rules}) =>
    rules.length === 0 ? '' : xml(`ReplicationConfiguration ${NAMESPACE}`, {Role: '', Rule: rules.map(writeRule)}),
};

/** The rules, with what each has not sent. */
class BucketReplication extends BucketConfig {
  /** @type {Element[]} */
  states = [];

  async fetch() {
    const stored = await super.fetch();
    const answer = stored && (await s3({bucket: this.bucket, query: {'replication-status': ''}}));
    this.states = answer ? all(parseXml(await answer.text()), 'Rule') : [];
    this.requestUpdate();
    return stored;
  }

  shown() {
    return html`${this.states.map(gaps)} ${super.shown()}`;
  }
}
customElements.define('bucket-replication', BucketReplication);

/** @param {Element} state of a rule */
function gaps(state) {
  const lines = [
    text(state, 'Failed') !== '0' && `${text(state, 'Failed')} failed, last ${text(state, 'LastRefusal')}`,
    text(state, 'LastOutage') && `${text(state, 'Waiting')} waiting: ${text(state, 'LastOutage')}`,
    ...all(state, 'LeftOut').map((some) => `${text(some, 'Versions')} ${text(some, 'Description')}`),
  ].filter(Boolean);
  return lines.length === 0
    ? ''
    : warningBox(html`Versions of the rule ${verbatim(text(state, 'ID'))}:
        <ul class="plain">
          ${lines.map((line) => html`<li>${line}</li>`)}
        </ul>`);
}

/** @param {Element | undefined} rule @returns {Rule} */
function readRule(rule) {
  const arn = arnIn(rule, 'Destination/Bucket');
  const role = arnIn(rule?.parentElement ?? undefined, 'Role');
  const [site, bucket] = arn.startsWith(SITE)
    ? arn.slice(SITE.length).split('/')
    : [role.startsWith(SITE) ? role.slice(SITE.length) : '', arn.replace('arn:aws:s3:::', '')];
  return {
    id: text(rule, 'ID'),
    enabled: text(rule, 'Status') === 'Enabled',
    priority: text(rule, 'Priority'),
    prefix: text(rule, 'Filter/Prefix') || text(rule, 'Filter/And/Prefix') || text(rule, 'Prefix'),
    tagged: Boolean(first(rule, 'Filter/Tag') ?? first(rule, 'Filter/And/Tag')),
    markers: !first(rule, 'Filter') || text(rule, 'DeleteMarkerReplication/Status') === 'Enabled',
    site,
    bucket,
    kmsKey: text(rule, 'Destination/EncryptionConfiguration/ReplicaKmsKeyID'),
  };
}

/** Terraform has another spelling of the partition. @param {Element | undefined} parent @param {string} path */
function arnIn(parent, path) {
  return text(parent, path).trim().replace('arn:aws-coffer:', 'arn:coffer:');
}

/** @param {boolean} on */
function status(on) {
  return {Status: on ? 'Enabled' : 'Disabled'};
}

/** @param {Rule} rule */
function writeRule({id, enabled, priority, prefix, markers, site, bucket, kmsKey}) {
  return {
    ID: id || undefined,
    ...status(enabled),
    Priority: priority,
    Filter: {Prefix: prefix},
    DeleteMarkerReplication: status(markers),
    SourceSelectionCriteria: kmsKey ? {SseKmsEncryptedObjects: status(true)} : undefined,
    Destination: {
      Bucket: `${SITE}${site.trim()}/${bucket.trim()}`,
      EncryptionConfiguration: kmsKey ? {ReplicaKmsKeyID: kmsKey} : undefined,
    },
  };
}

/** @param {Rule} rule */
function sentence({id, enabled, prefix, tagged, markers, site, bucket, kmsKey}) {
  return html`${verbatim(id)}${enabled ? '' : ' (disabled)'}:
  ${prefix ? html`keys below ${verbatim(prefix)}` : 'all keys'}${tagged ? ' with certain tags' : ''}, to
  ${verbatim(bucket)} ${site ? html`at ${verbatim(site)}` : 'in this store'},
  ${markers ? 'with' : 'without'} delete markers,
  ${kmsKey ? 'with' : 'without'} objects under KMS keys`;
}

/** @param {Rule} rule @param {() => void} remove */
function fields(rule, remove) {
  const {input, check} = fieldsOf(rule, () => {});
  return html`<fieldset class="group">
    <legend>Rule</legend>
    <div class="columns">
      <list-field
        label="Site"
        typedLabel="Name of the site"
        .source=${sites}
        .value=${rule.site}
        @chosen=${(/** @type {CustomEvent<string>} */ event) => (rule.site = event.detail)}
      ></list-field>
      ${input('bucket', 'Bucket at that site', {required: true})}
      ${input('prefix', 'Prefix', {placeholder: 'All keys'})}
    </div>
    <div class="columns">
      ${input('id', 'Name, optional')} ${input('priority', 'Priority', {type: 'number', min: 0, required: true})}
      ${input('kmsKey', 'KMS key at that site', {hint: 'Without it, objects under KMS keys are not copied.'})}
    </div>
    <div class="actions">
      ${check('enabled', 'Enabled')} ${check('markers', 'Copy delete markers')}
      <button type="button" class="quiet" @click=${remove}>Remove rule</button>
    </div>
  </fieldset>`;
}
