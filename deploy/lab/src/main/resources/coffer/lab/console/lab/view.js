/** The lab: its zones, the faults in force, and what the applications in it go through. */

import {html, nothing} from 'lit';
import {keyed} from 'lit/directives/keyed.js';
import {errorBox} from '../ui/error.js';
import {duration} from '../ui/format.js';
import {notify} from '../ui/notify.js';
import {addStylesheet} from '../ui/stylesheet.js';
import {View} from '../ui/view.js';
import {draw, period} from './drawing.js';

/**
 * What `/-/lab/lab` answers: endpoints by zone, names of nodes, and the faults that can be injected with the words that
 * follow their names.
 *
 * @typedef {{name: string, parameters: string, summary: string}} Form
 * @typedef {{endpoint: string, zones: Record<string, string>, nodes: string[], forms: Form[]}} Lab
 */
/** @typedef {{number: number, fault: string, began: string}} Fault */

const PAUSE_MILLIS = 1000;
const STYLE = 'lab/report.css';

/** What a parameter may look like. @type {Record<string, string>} */
const EXAMPLES = {
  TIME: '500ms',
  JITTER: '20ms',
  SHARE: '20%',
  RATE: '1MiB/s',
  KEY: 'alias/orders',
  FILTER: 'of PutObject in bucket/prefix',
};

/**
 * Asks the lab. Fails with what it says.
 *
 * @param {string} method
 * @param {string} page
 * @param {string} [body]
 */
async function ask(method, page, body) {
  const answer = await fetch('/-/lab/' + page, {method, body, cache: 'no-store'}).catch(() => undefined);
  if (!answer?.ok) {
    throw new Error((await answer?.text())?.trim() || 'The lab has stopped.');
  }
  return answer;
}

class LabView extends View {
  static properties = {
    lab: {state: true},
    faults: {state: true},
    report: {state: true},
    chosen: {state: true},
    refused: {state: true},
    healing: {state: true},
  };

  constructor() {
    super();
    /** @type {Lab | undefined} */
    this.lab = undefined;
    /** @type {Fault[]} */
    this.faults = [];
    /** @type {import('./drawing.js').Report | undefined} */
    this.report = undefined;
    this.chosen = 'zone-down';
    /** @type {unknown} */
    this.refused = undefined;
    this.healing = false;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.timer = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    addStylesheet(STYLE);
    void this.follow();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.timer);
  }

  async load() {
    this.lab = await (await ask('GET', 'lab')).json();
    await this.refresh();
  }

  async refresh() {
    const [faults, report] = await Promise.all([ask('GET', 'faults'), ask('GET', 'report.json')]);
    [this.faults, this.report] = [await faults.json(), await report.json()];
  }

  /** Asks again and again while the view is open. */
  async follow() {
    if (this.lab && !document.hidden) {
      try {
        await this.refresh();
        this.error = undefined;
      } catch (error) {
        this.error = error;
      }
    }
    if (this.isConnected) {
      this.timer = setTimeout(() => void this.follow(), PAUSE_MILLIS);
    }
  }

  /** @param {SubmitEvent} event */
  async inject(event) {
    event.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const time = String(data.get('time')).trim();
    const words = [this.chosen, ...data.getAll('parameter').map(String), time && `for ${time}`];
    this.refused = undefined;
    try {
      const fault = await (await ask('POST', 'faults', words.filter(Boolean).join(' '))).json();
      notify(`Injected: ${fault.fault}.`);
      await this.refresh();
    } catch (error) {
      this.refused = error;
    }
  }

  async heal() {
    this.healing = true;
    try {
      await ask('DELETE', 'faults');
      notify('All faults have ended, and all nodes are ready.');
      await this.refresh();
    } catch (error) {
      this.refused = error;
    }
    this.healing = false;
  }

  updated() {
    const place = this.querySelector('.lab-report');
    if (place && this.report) {
      draw(place, this.report);
    }
  }

  render() {
    const {lab, report} = this;
    return html`<div class="title"><h1>Lab</h1></div>
      ${this.problem()}
      ${lab
        ? html`<div class="plots">
            ${this.injection(lab)}
            <div>${this.underWay()} ${endpoints(lab)}</div>
          </div>`
        : nothing}
      ${report
        ? html`<section aria-label="Report">
            <h2>${report.title} <span class="faint">${period(report)}</span></h2>
            <div class="lab-report"></div>
          </section>`
        : nothing}`;
  }

  underWay() {
    return html`<section class="panel" aria-label="Active faults">
      <header>
        <h2>Active faults</h2>
        <button ?disabled=${this.healing} @click=${this.heal}>${this.healing ? 'Healing…' : 'Heal'}</button>
      </header>
      <div>
        ${this.faults.length === 0 ? html`<p>None.</p>` : nothing}
        <ul class="plain rows">
          ${this.faults.map(
            ({fault, began}) =>
              html`<li>
                <span class="verbatim">${fault}</span>
                <span class="faint">for ${duration(Math.max(0, Date.now() - Date.parse(began)) / 1000)}</span>
              </li>`,
          )}
        </ul>
      </div>
    </section>`;
  }

  /** @param {Lab} lab */
  injection(lab) {
    const form = lab.forms.find(({name}) => name === this.chosen);
    const choose = (/** @type {Event} */ event) => {
      this.chosen = /** @type {HTMLSelectElement} */ (event.target).value;
      this.refused = undefined;
    };
    return html`<section class="panel" aria-label="Inject a fault">
      <header><h2>Inject a fault</h2></header>
      <div>
        <form class="editor" @submit=${this.inject}>
          <label class="field">
            <span>Fault</span>
            <select @change=${choose}>
              ${lab.forms.map(({name}) => html`<option ?selected=${name === this.chosen}>${name}</option>`)}
            </select>
          </label>
          <p class="faint">${form?.summary}.</p>
          <div class="columns">
            ${keyed(this.chosen, form?.parameters.split(' ').filter(Boolean).map((word) => parameter(word, lab)))}
            <label class="field">
              <span>Duration</span>
              <input name="time" value="30s" placeholder="until healed" autocomplete="off" />
            </label>
          </div>
          ${errorBox(this.refused)}
          <div class="actions"><button class="primary">Inject</button></div>
        </form>
      </div>
    </section>`;
  }
}
customElements.define('lab-view', LabView);

/**
 * The field of a parameter.
 *
 * @param {string} word such as `ZONE` or `[JITTER]`, which may be left out
 * @param {Lab} lab
 */
function parameter(word, lab) {
  const name = word.replace(/[[\]]/g, '');
  const label = name[0] + name.slice(1).toLowerCase();
  const choices = {ZONE: [...Object.keys(lab.zones), 'all'], NODE: lab.nodes}[name];
  const example = EXAMPLES[name] ?? '';
  const required = name === word;
  return html`<label class="field">
    <span>${label}</span>
    ${choices
      ? html`<select name="parameter">
          ${choices.map((choice) => html`<option>${choice}</option>`)}
        </select>`
      : html`<input
          name="parameter"
          autocomplete="off"
          placeholder=${example}
          value=${required && name !== 'KEY' ? example : ''}
          ?required=${required}
        />`}
  </label>`;
}

/** @param {Lab} lab */
function endpoints({endpoint, zones}) {
  return html`<section class="panel" aria-label="Endpoints">
    <header><h2>Endpoints</h2></header>
    <div>
      <dl class="facts">
        ${Object.entries({'All zones': endpoint, ...zones}).map(
          ([name, url]) =>
            html`<dt>${name}</dt>
              <dd class="verbatim">${url}</dd>`,
        )}
      </dl>
    </div>
  </section>`;
}
