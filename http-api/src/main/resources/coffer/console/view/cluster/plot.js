/** A live plot. */

import {html} from 'lit';
import uPlot from 'uplot';
import {dateTime} from '../../ui/format.js';
import {addStylesheet} from '../../ui/stylesheet.js';
import {PageElement} from '../../ui/view.js';

const HEIGHT = 180;
/** The least time that a plot spans, so that its labels differ. */
const SECONDS_MIN = 60;
const STYLE = 'lib/uplot/dist/uPlot.min.css';

/**
 * Properties: `data`, the times in seconds with the values of each series, and `series`, their labels.
 * `format` writes a value, `least` is the smallest end of the scale.
 */
class LivePlot extends PageElement {
  static properties = {data: {attribute: false}, label: {}};

  constructor() {
    super();
    /** @type {(number | null)[][]} */
    this.data = [];
    /** @type {string[]} */
    this.series = [];
    /** @type {(value: number) => string} */
    this.format = String;
    this.label = '';
    this.least = 1;
    /** @type {uPlot | undefined} */
    this.plot = undefined;
    this.sized = new ResizeObserver(() => this.resize());
    this.themed = new MutationObserver(() => this.draw());
    this.scheme = matchMedia('(prefers-color-scheme: dark)');
    this.onScheme = () => this.draw();
  }

  connectedCallback() {
    super.connectedCallback();
    addStylesheet(STYLE);
    this.sized.observe(this);
    this.themed.observe(document.documentElement, {attributeFilter: ['data-theme']});
    this.scheme.addEventListener('change', this.onScheme);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.sized.disconnect();
    this.themed.disconnect();
    this.scheme.removeEventListener('change', this.onScheme);
    this.plot?.destroy();
    this.plot = undefined;
  }

  resize() {
    this.plot?.setSize({width: this.clientWidth, height: HEIGHT});
  }

  updated() {
    if (this.plot) {
      this.plot.setData(/** @type {any} */ (this.data));
    } else {
      this.draw();
    }
  }

  /** Draws anew, in the colours of the page. */
  draw() {
    const place = this.querySelector('div');
    if (!place || this.clientWidth === 0) {
      return;
    }
    this.plot?.destroy();
    const style = getComputedStyle(place);
    const colour = (/** @type {string} */ name) => {
      // A canvas knows no light-dark(): an element resolves it.
      place.style.color = `var(${name})`;
      const resolved = getComputedStyle(place).color;
      place.style.color = '';
      return resolved;
    };
    const colours = [colour('--accent'), colour('--warning')];
    const axis = {
      stroke: colour('--faint'),
      grid: {stroke: colour('--line'), width: 1},
      ticks: {show: false},
      font: `12px ${style.fontFamily}`,
    };
    this.plot = new uPlot(
      {
        width: this.clientWidth,
        height: HEIGHT,
        cursor: {show: false},
        legend: {show: false},
        scales: {
          x: {
            // The range that uPlot proposes for a single point is days wide.
            range: ({data: [times]}) => {
              const end = times[times.length - 1] ?? Date.now() / 1000;
              return [Math.min(times[0] ?? end, end - SECONDS_MIN), end];
            },
          },
          y: {range: (_, __, max) => [0, Math.max(max, this.least) * 1.1]},
        },
        axes: [
          {
            ...axis,
            space: 90,
            values: (_, seconds) => seconds.map((second) => dateTime(second * 1000).slice(-8)),
          },
          {...axis, size: 70, values: (_, values) => values.map((value) => this.format(value))},
        ],
        series: [
          {},
          ...this.series.map((label, i) => ({
            label,
            stroke: colours[i],
            width: 2,
            points: {show: false},
          })),
        ],
      },
      /** @type {any} */ (this.data),
      place,
    );
  }

  render() {
    const last = this.data.slice(1).map((values, i) => {
      const value = values.at(-1);
      return {label: this.series[i], value: typeof value === 'number' ? this.format(value) : '–'};
    });
    return html`<div role="img" aria-label=${this.label}></div>
      <p class="legend">
        ${last.map(({label, value}) => html`<span>${label} <strong>${value}</strong></span>`)}
      </p>`;
  }
}
customElements.define('live-plot', LivePlot);
