/** Labelled fields that change a model in place. */

import {html, nothing} from 'lit';
import {icon} from './icons.js';

/** @typedef {[value: string, label: string, hint?: unknown]} Choice */

/**
 * @typedef {object} InputOptions
 * @property {string} [type]
 * @property {boolean} [required]
 * @property {string} [placeholder]
 * @property {unknown} [hint]
 * @property {string | number} [min]
 * @property {string | number} [max]
 * @property {string} [list] the ID of a `datalist`
 */

/** @param {Event} event */
export function valueOf(event) {
  return /** @type {HTMLInputElement} */ (event.target).value;
}

let groups = 0;
/** @type {WeakMap<object, number>} Radio buttons of several models may be in one form. */
const GROUP_OF = new WeakMap();

/**
 * The fields for the properties of a model, each by its name.
 *
 * @param {any} model
 * @param {() => void} refresh called after each change
 */
export function fieldsOf(model, refresh) {
  if (!GROUP_OF.has(model)) {
    GROUP_OF.set(model, groups++);
  }
  /** @param {string} name @param {unknown} value */
  const set = (name, value) => {
    model[name] = value;
    refresh();
  };
  return {
    /** @param {string} name @param {string} label @param {InputOptions} [options] */
    input: (name, label, {type = 'text', required, placeholder, hint, min, max, list} = {}) =>
      html`<label class="field">
        <span>${label}</span>
        <input
          type=${type}
          aria-label=${label}
          autocomplete="off"
          spellcheck="false"
          ?required=${required}
          placeholder=${placeholder ?? nothing}
          min=${min ?? nothing}
          max=${max ?? nothing}
          list=${list ?? nothing}
          .value=${model[name]}
          @input=${(/** @type {Event} */ event) => set(name, valueOf(event))}
        />
        ${hint ? html`<span class="faint">${hint}</span>` : nothing}
      </label>`,

    /** @param {string} name @param {string} label @param {Choice[]} choices */
    select: (name, label, choices) =>
      html`<label class="field">
        <span>${label}</span>
        <select aria-label=${label} @change=${(/** @type {Event} */ event) => set(name, valueOf(event))}>
          ${choices.map(([value, says]) => html`<option value=${value} .selected=${model[name] === value}>${says}</option>`)}
        </select>
      </label>`,

    /** @param {string} name @param {string} legend @param {Choice[]} choices */
    radios: (name, legend, choices) =>
      html`<fieldset>
        <legend>${legend}</legend>
        ${choices.map(
          ([value, label, hint]) =>
            html`<label class="check">
              <input
                type="radio"
                name="${name}-${GROUP_OF.get(model)}"
                .checked=${model[name] === value}
                @change=${() => set(name, value)}
              />
              ${labelled(label, hint)}
            </label>`,
        )}
      </fieldset>`,

    /** @param {string} name @param {string} label @param {unknown} [hint] */
    check: (name, label, hint) =>
      html`<label class="check">
        <input type="checkbox" .checked=${model[name]} @change=${() => set(name, !model[name])} />
        ${labelled(label, hint)}
      </label>`,

    /** For a list of values. @param {string} name @param {string} label @param {Choice[]} choices */
    checks: (name, label, choices) =>
      html`<div class="chips" role="group" aria-label=${label}>
        ${choices.map(([value, says]) => {
          /** @type {string[]} */
          const chosen = model[name];
          const toggled = chosen.includes(value) ? chosen.filter((one) => one !== value) : [...chosen, value];
          return html`<label class="check">
            <input type="checkbox" .checked=${chosen.includes(value)} @change=${() => set(name, toggled)} />
            ${says}
          </label>`;
        })}
      </div>`,
  };
}

/** @param {string} label @param {unknown} hint */
function labelled(label, hint) {
  return html`<span>${label}${hint ? html`<br /><span class="faint">${hint}</span>` : nothing}</span>`;
}

/** A box that warns. @param {unknown} content @param {unknown} [action] */
export function warningBox(content, action) {
  return html`<div class="notice warning">${icon('warning')}<div>${content}</div>${action}</div>`;
}

/** Names and values; those without a value are left out. @param {[string, unknown][]} facts */
export function factList(facts) {
  return html`<dl class="facts">
    ${facts.filter(([, value]) => value).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}
  </dl>`;
}

/** A name or text that a user wrote; empty for none. @param {string} value */
export function verbatim(value) {
  return value && html`<span class="verbatim">${value}</span>`;
}
