/** A table that shows hundreds of thousands of rows: only those in sight are in the page. */

import {html, nothing} from 'lit';
import {repeat} from 'lit/directives/repeat.js';
import {PageElement} from './view.js';

/**
 * @template T
 * @typedef {object} Column
 * @property {string} label
 * @property {(row: T) => unknown} cell
 * @property {string} [style] classes: `number` aligns right, `wide` is left out on a phone, `main` takes the room
 */

/** Rows that are rendered above and below what is in sight. */
const MARGIN = 10;
/** The next page is fetched when so few rows remain below. */
const AHEAD = 200;

/**
 * Properties: `columns`, `rows`, `label` for screen readers. Optional: `more`, which fetches the next
 * page and is undefined after the last; `keyOf` with `selected`, the keys of the chosen rows. All rows
 * have the same height. Fires `selection` when the choice changed.
 *
 * @template T
 */
export class DataTable extends PageElement {
  static properties = {
    columns: {attribute: false},
    rows: {attribute: false},
    label: {},
    more: {attribute: false},
    keyOf: {attribute: false},
    selected: {attribute: false},
    from: {state: true},
    to: {state: true},
  };

  constructor() {
    super();
    /** @type {Column<T>[]} */
    this.columns = [];
    /** @type {T[]} */
    this.rows = [];
    this.label = '';
    /** @type {(() => Promise<unknown>) | undefined} */
    this.more = undefined;
    /** @type {((row: T) => string) | undefined} */
    this.keyOf = undefined;
    /** @type {Set<string>} */
    this.selected = new Set();
    this.from = 0;
    this.to = 50;
    this.rowHeight = 44;
    this.fetching = false;
    this.onScroll = () => this.measure();
  }

  connectedCallback() {
    super.connectedCallback();
    window.addEventListener('scroll', this.onScroll, {passive: true, capture: true});
    window.addEventListener('resize', this.onScroll);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    window.removeEventListener('scroll', this.onScroll, {capture: true});
    window.removeEventListener('resize', this.onScroll);
  }

  /** Finds the rows in sight. */
  measure() {
    const body = this.querySelector('tbody');
    if (!body) {
      return;
    }
    // With its fractions, but without the errors of measuring far down: as the height of all rows
    // follows from it, the page would move for ever.
    const height = body.querySelector('tr[aria-rowindex]')?.getBoundingClientRect().height;
    if (height && Math.abs(height - this.rowHeight) > 0.1) {
      this.rowHeight = height;
    }
    const above = -body.getBoundingClientRect().top / this.rowHeight;
    const visible = window.innerHeight / this.rowHeight;
    const first = Math.max(0, Math.floor(above) - MARGIN);
    this.from = Math.min(first, Math.max(0, this.rows.length - 1));
    this.to = Math.ceil(Math.max(0, above) + visible) + MARGIN;
    if (this.more && !this.fetching && this.to + AHEAD > this.rows.length) {
      this.fetching = true;
      void this.more().finally(() => {
        this.fetching = false;
        this.requestUpdate();
      });
    }
  }

  updated() {
    const spacers = /** @type {NodeListOf<HTMLElement>} */ (this.querySelectorAll('.spacer td'));
    const below = Math.max(0, this.rows.length - this.to);
    // Set like this as the page's security policy forbids style attributes.
    spacers[0].style.height = `${this.from * this.rowHeight}px`;
    spacers[1].style.height = `${below * this.rowHeight}px`;
    this.measure();
  }

  /** Moves between rows with the arrow keys. @param {KeyboardEvent} event */
  async onKey(event) {
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    const target = /** @type {HTMLElement} */ (event.target);
    const row = target.closest('tr[aria-rowindex]');
    if (!step || !row || target.matches('input:not([type=checkbox]), select, textarea')) {
      return;
    }
    event.preventDefault();
    const index = Number(row.getAttribute('aria-rowindex')) + step;
    const next = this.querySelector(`tr[aria-rowindex="${index}"]`);
    const column = target.matches('[type=checkbox]') ? '[type=checkbox]' : 'a, button';
    const control = /** @type {HTMLElement | null | undefined} */ (next?.querySelector(column));
    control?.focus();
    control?.scrollIntoView({block: 'nearest'});
  }

  /** @param {string[]} keys @param {boolean} chosen */
  choose(keys, chosen) {
    const selected = new Set(this.selected);
    keys.forEach((key) => (chosen ? selected.add(key) : selected.delete(key)));
    this.selected = selected;
    this.dispatchEvent(new CustomEvent('selection', {detail: selected}));
  }

  /** @param {(row: T) => string} keyOf */
  chooseAll(keyOf) {
    const every = this.rows.length > 0 && this.selected.size >= this.rows.length;
    return html`<td class="choice">
      <input
        type="checkbox"
        aria-label="Select all loaded rows"
        .checked=${every}
        .indeterminate=${this.selected.size > 0 && !every}
        @change=${() => this.choose(this.rows.map(keyOf), !every)}
      />
    </td>`;
  }

  /** @param {T} row @param {(row: T) => string} keyOf */
  choice(row, keyOf) {
    const key = keyOf(row);
    return html`<td class="choice">
      <input
        type="checkbox"
        aria-label=${`Select ${key}`}
        .checked=${this.selected.has(key)}
        @change=${() => this.choose([key], !this.selected.has(key))}
      />
    </td>`;
  }

  render() {
    const {keyOf, columns} = this;
    return html`<table
      aria-label=${this.label}
      aria-rowcount=${this.more ? -1 : this.rows.length + 1}
      @keydown=${this.onKey}
    >
      <thead>
        <tr aria-rowindex="1">
          ${keyOf ? this.chooseAll(keyOf) : nothing}
          ${columns.map((column) => html`<th scope="col" class=${column.style ?? ''}>${column.label}</th>`)}
        </tr>
      </thead>
      <tbody>
        <tr class="spacer" aria-hidden="true"><td></td></tr>
        ${repeat(
          this.rows.slice(this.from, this.to),
          // A link that has the focus or is being clicked must not become that of another row.
          (row) => keyOf?.(row) ?? row,
          (row, i) =>
            html`<tr
              aria-rowindex=${this.from + i + 2}
              class=${keyOf && this.selected.has(keyOf(row)) ? 'selected' : ''}
            >
              ${keyOf ? this.choice(row, keyOf) : nothing}
              ${columns.map((column) => html`<td class=${column.style ?? ''}>${column.cell(row)}</td>`)}
            </tr>`,
        )}
        <tr class="spacer" aria-hidden="true"><td></td></tr>
      </tbody>
    </table>`;
  }
}
customElements.define('data-table', DataTable);
