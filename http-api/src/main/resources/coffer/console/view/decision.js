/** What policies decide, in words. */

import {iam} from '../api/iam.js';
import {all, first, text} from '../api/xml.js';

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
 * @returns {Promise<{answer: string, style: string}>} `style` is that of a badge
 */
export async function decide({arn, action, resource, policy}) {
  const result = await iam('SimulatePrincipalPolicy', {
    PolicySourceArn: arn,
    ActionNames: [action],
    ResourceArns: resource ? [resource] : [],
    PolicyInputList: policy ? [policy] : [],
  });
  const [decided] = all(first(result, 'EvaluationResults'), 'member');
  const decision = text(decided, 'EvalDecision');
  const [answer, style] = ANSWERS[decision] ?? [decision, ''];
  return {answer, style};
}
