/** Configurations that are a list of rules. */

import {html} from 'lit';
import {repeat} from 'lit/directives/repeat.js';
import {all, parseXml, xml} from '../../api/xml.js';
import {icon} from '../../ui/icons.js';

/**
 * Reads, writes, shows and edits the rules. Without rules there is no configuration.
 *
 * @template Rule
 * @param {object} of
 * @param {string} of.root the element around the rules, such as `CORSConfiguration`
 * @param {string} of.element that of a rule
 * @param {(element: Element) => Rule} of.read
 * @param {(rule: Rule) => import('../../api/xml.js').Content} of.write
 * @param {(rule: Rule) => unknown} of.sentence what a rule does
 * @param {(rule: Rule, remove: () => void) => unknown} of.fields
 * @param {(number: number) => Rule} of.create makes a new rule
 * @returns {Pick<import('../../ui/config-panel.js').Kind, 'read' | 'write' | 'summary' | 'form'>}
 */
export function rulesOf({root, element, read, write, sentence, fields, create}) {
  /** @typedef {{rules: Rule[]}} Model */
  return {
    read: (stored) => ({rules: stored ? all(parseXml(stored), element).map(read) : []}),
    write: (/** @type {Model} */ {rules}) =>
      rules.length === 0
        ? ''
        : xml(`${root} xmlns="http://s3.amazonaws.com/doc/2006-03-01/"`, {[element]: rules.map(write)}),
    summary: (/** @type {Model} */ {rules}) =>
      rules.length === 0
        ? html`<p>No rules</p>`
        : html`<ul class="plain">
            ${rules.map((rule) => html`<li>${sentence(rule)}</li>`)}
          </ul>`,
    form: (/** @type {Model} */ {rules}, refresh) =>
      html`${repeat(
          rules,
          (rule) => rule,
          (rule, i) =>
            fields(rule, () => {
              rules.splice(i, 1);
              refresh();
            }),
        )}
        <div>
          <button
            type="button"
            @click=${() => {
              rules.push(create(rules.length + 1));
              refresh();
            }}
          >
            ${icon('plus')} Add rule
          </button>
        </div>`,
  };
}
