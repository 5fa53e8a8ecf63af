/** What policies decide, in words. */

import {iam} from '../api/iam.js';
import {all, first, text} from '../api/xml.js';

/**
 * @typedef {object} Decision
 * @property {boolean} allowed
 * @property {string} answer a few words
 * @property {string} style that of the answer's badge
 * @property {string} [reason] a sentence, if the answer needs one
 */

/** @type {Record<string, [string, string]>} */
const ANSWERS = {
  allowed: ['Yes', 'good'],
  explicitDeny: ['No, explicitly denied', 'danger'],
  implicitDeny: ['No, implicitly denied', 'danger'],
};

/**
 * Asks whether a user, group or role may do something. Fails with ServiceError.
 *
 * @param {object} question
 * @param {string} question.arn whose policies count
 * @param {string} question.action
 * @param {string} [question.resource] an ARN; anything without it
 * @param {string} [question.policy] one that counts too
 * @param {Record<string, string>} [question.context] the values of condition keys
 * @returns {Promise<Decision>}
 */
export async function decide({arn, action, resource, policy, context = {}}) {
  const entries = Object.entries(context).flatMap(([name, value], i) => [
    [`ContextEntries.member.${i + 1}.ContextKeyName`, name],
    [`ContextEntries.member.${i + 1}.ContextKeyType`, 'string'],
    [`ContextEntries.member.${i + 1}.ContextKeyValues`, [value]],
  ]);
  const result = await iam('SimulatePrincipalPolicy', {
    ...Object.fromEntries(entries),
    PolicySourceArn: arn,
    ActionNames: [action],
    ResourceArns: resource ? [resource] : [],
    PolicyInputList: policy ? [policy] : [],
  });
  const [decided] = all(first(result, 'EvaluationResults'), 'member');
  const decision = text(decided, 'EvalDecision');
  const [answer, style] = ANSWERS[decision] ?? [decision, ''];
  return {allowed: decision === 'allowed', answer, style};
}
