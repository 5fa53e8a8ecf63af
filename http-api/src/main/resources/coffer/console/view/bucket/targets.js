/** The lists from which rules choose their targets. */

import {listQueues, listTargets} from '../../api/targets.js';
import {messageOf} from '../../ui/error.js';

/** @typedef {import('../../api/targets.js').Target} Target */
/** @typedef {import('../../ui/list-field.js').Choices} Choices */

/**
 * Whoever may not list targets can still name one.
 *
 * @param {Promise<Target[]>} listing
 * @param {string} plural
 * @param {(target: Target) => import('../../ui/fields.js').Choice} choice
 * @returns {Promise<Choices>}
 */
function choicesOf(listing, plural, choice) {
  return listing.then(
    (targets) => ({choices: targets.map(choice)}),
    (error) => ({
      choices: [],
      hint: error.status === 403
        ? `You may not list ${plural}: ask the operator which you can use.`
        : `The ${plural} cannot be listed. ${messageOf(error)}`,
    }),
  );
}

/** The values are ARNs. @returns {Promise<Choices>} */
export async function queuesAndWebhooks() {
  const lists = await Promise.all([
    choicesOf(listQueues(), 'queues', ({arn, name}) => [arn, `Queue ${name}`]),
    choicesOf(listTargets('webhook'), 'webhooks', ({arn, name}) => [arn, `Webhook ${name}`]),
  ]);
  const choices = lists.flatMap((list) => list.choices);
  const none = 'There is no target yet. Create one with “aws sqs create-queue” or “coffer target add webhook”.';
  return {choices, hint: lists.flatMap(({hint}) => hint ?? []).join(' ') || (choices.length > 0 ? '' : none)};
}

/** The values are names. @returns {Promise<Choices>} */
export async function sites() {
  const {choices, hint} = await choicesOf(listTargets('site'), 'sites', ({name, endpoint}) => [name, `${name} (${endpoint})`]);
  return {choices, hint: hint ?? (choices.length > 0 ? '' : 'There is no site yet. Add one with “coffer target add site”.')};
}
