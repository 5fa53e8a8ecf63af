/** The server access logs of a bucket. */

import {html, nothing} from 'lit';
import {LOGGING_SERVICE} from '../../api/delivery.js';
import {NAMESPACE} from '../../api/s3.js';
import {first, parseXml, text, xml} from '../../api/xml.js';
import {address} from '../../ui/address.js';
import '../../ui/bucket-names.js';
import {factList, fieldsOf} from '../../ui/fields.js';
import {deliveryCheck} from './delivery-check.js';

/** @typedef {{enabled: boolean, target: string, prefix: string, partition: string}} Logging */

/** @type {import('../../ui/fields.js').Choice[]} */
const PARTITIONS = [
  ['', 'All in one folder'],
  ['EventTime', 'In folders by the day of the requests'],
  ['DeliveryTime', 'In folders by the day of delivery'],
];

/** A link to the folder that receives logs or reports. @param {string} bucket @param {string} prefix */
export function destination(bucket, prefix) {
  const folder = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  return html`<a class="verbatim" href=${address(['buckets', bucket], {prefix: folder})}>${bucket}/${prefix}</a>`;
}

/** @param {string} stored @returns {Logging} */
function read(stored) {
  const on = stored ? first(parseXml(stored), 'LoggingEnabled') : undefined;
  const partitioned = first(on, 'TargetObjectKeyFormat/PartitionedPrefix');
  return {
    enabled: on !== undefined,
    target: text(on, 'TargetBucket'),
    prefix: text(on, 'TargetPrefix'),
    partition: partitioned ? text(partitioned, 'PartitionDateSource') || 'EventTime' : '',
  };
}

/** @param {Logging} logging */
function write({enabled, target, prefix, partition}) {
  const format = partition ? {PartitionedPrefix: {PartitionDateSource: partition}} : undefined;
  return xml(`BucketLoggingStatus ${NAMESPACE}`, {
    LoggingEnabled: enabled ? {TargetBucket: target.trim(), TargetPrefix: prefix, TargetObjectKeyFormat: format} : undefined,
  });
}

/** @param {Logging} logging @param {() => void} refresh */
function form(logging, refresh) {
  const {check, input, select} = fieldsOf(logging, refresh);
  return html`${check('enabled', 'Log the requests to this bucket')}
  ${logging.enabled
    ? html`<div class="columns">
        ${input('target', 'Target bucket', {required: true, list: 'log-targets'})}
        ${input('prefix', 'Target prefix', {placeholder: 'access/'})} ${select('partition', 'Log objects', PARTITIONS)}
        <bucket-names list="log-targets"></bucket-names>
      </div>`
    : nothing}`;
}

/** @param {string} bucket @returns {import('./config.js').Kind} */
export function loggingKind(bucket) {
  return {
    title: 'Server access logging',
    query: 'logging',
    about: 'Writes a line for each request into objects in a bucket of the same account, within a few minutes.',
    none: write(read('')),
    read,
    write,
    form,
    summary: (/** @type {Logging} */ {enabled, target, prefix, partition}) =>
      enabled
        ? html`${factList([
            ['Destination', destination(target, prefix)],
            ['Log objects', PARTITIONS.find(([value]) => value === partition)?.[1]],
          ])}
          ${deliveryCheck({service: LOGGING_SERVICE, source: bucket, target, prefix})}`
        : html`<p>Disabled</p>`,
  };
}
