/** Where events and replicas can go: the account's queues, and the operator's webhooks and sites. */

import {iam} from './iam.js';
import {session} from './session.js';
import {all, first, text} from './xml.js';

/** @typedef {{name: string, arn: string, endpoint: string}} Target */

/**
 * Makes one request for callers that ask at the same time, as the rules of a form do.
 *
 * @template T
 * @param {() => Promise<T>} request
 */
function shared(request) {
  /** @type {Promise<T> | undefined} */
  let pending;
  return () => (pending ??= request().finally(() => (pending = undefined)));
}

const operatorTargets = shared(async () => all(first(await iam('ListTargets'), 'Targets'), 'member'));

/** Only for the operator's account. @param {'webhook' | 'site'} kind @returns {Promise<Target[]>} */
export async function listTargets(kind) {
  return (await operatorTargets())
    .filter((target) => text(target, 'Kind') === kind)
    .map((target) => ({name: text(target, 'Name'), arn: text(target, 'Arn'), endpoint: text(target, 'Endpoint')}));
}

/** @type {() => Promise<Target[]>} */
export const listQueues = shared(async () => {
  const response = await session.send({
    service: 'sqs',
    method: 'POST',
    headers: {'content-type': 'application/x-amz-json-1.0', 'x-amz-target': 'AmazonSQS.ListQueues'},
    body: '{}',
  });
  /** @type {string[]} */
  const urls = (await response.json()).QueueUrls ?? [];
  return urls.map((endpoint) => {
    const [account, name] = endpoint.split('/').slice(-2);
    return {name, arn: `arn:aws:sqs:${document.documentElement.dataset.region}:${account}:${name}`, endpoint};
  });
});
