/** The inventory configurations of a bucket. */

import {arnOf, NAMESPACE, putDocument, s3, s3Xml} from './s3.js';
import {all, first, text, xml} from './xml.js';

/**
 * @typedef {object} Inventory
 * @property {string} id
 * @property {boolean} enabled
 * @property {string} prefix of the objects to list
 * @property {string} versions `Current` or `All`
 * @property {string} frequency `Daily` or `Weekly`
 * @property {string[]} fields
 * @property {string} target a bucket
 * @property {string} targetPrefix
 * @property {string} account that must own the target
 * @property {string} encryption `SSE-S3`, `SSE-KMS`, or empty for the target's default
 * @property {string} keyId
 */

/** @param {Element} [element] without it, the defaults for a new one @returns {Inventory} */
export function inventoryOf(element) {
  const to = first(element, 'Destination/S3BucketDestination');
  return {
    id: text(element, 'Id'),
    enabled: text(element, 'IsEnabled') !== 'false',
    prefix: text(element, 'Filter/Prefix'),
    versions: text(element, 'IncludedObjectVersions') || 'Current',
    frequency: text(element, 'Schedule/Frequency') || 'Daily',
    fields: all(first(element, 'OptionalFields'), 'Field').map((field) => field.textContent ?? ''),
    target: text(to, 'Bucket').replace(/^.*:/, ''),
    targetPrefix: text(to, 'Prefix'),
    account: text(to, 'AccountId'),
    encryption: first(to, 'Encryption')?.firstElementChild?.localName ?? '',
    keyId: text(to, 'Encryption/SSE-KMS/KeyId'),
  };
}

/** All of them, which fit on one page. @param {string} bucket */
export async function listInventories(bucket) {
  return all(await s3Xml({bucket, query: {inventory: ''}}), 'InventoryConfiguration').map(inventoryOf);
}

/** @param {string} bucket @param {Inventory} inventory */
export async function putInventory(bucket, inventory) {
  const {id, prefix, fields, encryption, keyId} = inventory;
  const body = xml(`InventoryConfiguration ${NAMESPACE}`, {
    Destination: {
      S3BucketDestination: {
        AccountId: inventory.account.trim() || undefined,
        Bucket: arnOf(inventory.target.trim()),
        Format: 'CSV',
        Prefix: inventory.targetPrefix || undefined,
        Encryption: encryption ? {[encryption]: {KeyId: encryption === 'SSE-KMS' ? keyId : undefined}} : undefined,
      },
    },
    IsEnabled: inventory.enabled,
    Filter: prefix ? {Prefix: prefix} : undefined,
    Id: id,
    IncludedObjectVersions: inventory.versions,
    OptionalFields: fields.length > 0 ? {Field: fields} : undefined,
    Schedule: {Frequency: inventory.frequency},
  });
  await putDocument({bucket, query: {inventory: '', id}}, body);
}

/** @param {string} bucket @param {string} id */
export async function deleteInventory(bucket, id) {
  await s3({bucket, method: 'DELETE', query: {inventory: '', id}});
}
