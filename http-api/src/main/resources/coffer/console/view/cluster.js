/** The cluster: its health in words, zones, nodes and their background work, and what this node does right now. */

import {html, nothing} from 'lit';
import {clusterStatus, quantile, requests} from '../api/status.js';
import {bytes, number} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import {View} from '../ui/view.js';
import {backlogPanel} from './cluster/backlogs.js';
import {driveList} from './cluster/drives.js';
import {activityText, conditionsOf, groupTitle, lastCheck, nameOf, overloadOf, stateOf} from './cluster/health.js';
import './cluster/plot.js';
import {redundancyPanel} from './cluster/redundancy.js';

/** @typedef {import('../api/status.js').Status} Status */
/** @typedef {import('../api/status.js').Node} Node */
/** @typedef {import('../api/status.js').Condition} Condition */

const PAUSE_MILLIS = 2000;
/** What a plot shows: five minutes. */
const POINTS_MAX = 150;

class ClusterView extends View {
  static properties = {status: {state: true}, rates: {state: true}, times: {state: true}};

  constructor() {
    super();
    /** @type {Status | undefined} */
    this.status = undefined;
    /** Times, requests and failures a second. @type {(number | null)[][]} */
    this.rates = [[], [], []];
    /** Times, median and 99th percentile in seconds. @type {(number | null)[][]} */
    this.times = [[], [], []];
    /** @type {import('../api/status.js').Requests | undefined} */
    this.last = undefined;
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.timer = undefined;
  }

  connectedCallback() {
    super.connectedCallback();
    void this.follow();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearTimeout(this.timer);
    this.last = undefined;
  }

  /** Asks again and again while the view is open. */
  async follow() {
    if (!document.hidden) {
      try {
        await Promise.all([this.loadStatus(), this.loadRequests()]);
        this.error = undefined;
      } catch (error) {
        this.error = error;
      }
      this.loading = false;
    }
    if (this.isConnected) {
      this.timer = setTimeout(() => void this.follow(), PAUSE_MILLIS);
    }
  }

  async loadStatus() {
    this.status = await clusterStatus();
  }

  async loadRequests() {
    const now = await requests();
    const {last} = this;
    this.last = now;
    if (!last || now.all < last.all) {
      return;
    }
    const seconds = now.at - last.at;
    this.rates = added(this.rates, [now.at, (now.all - last.all) / seconds, (now.failed - last.failed) / seconds]);
    const [median, slow] = [quantile(last, now, 0.5), quantile(last, now, 0.99)];
    this.times = added(this.times, [now.at, median ?? null, slow ?? null]);
  }

  render() {
    const {status} = this;
    return html`<div class="title"><h1>Cluster</h1></div>
      ${this.problem()}
      ${status ? html`${this.health(status)} ${this.map(status)} ${this.groups(status)} ${backlogPanel(status)}` : nothing}
      ${this.plots()}`;
  }

  /** @param {Status} status */
  health(status) {
    const all = conditionsOf(status);
    const of = (/** @type {string[]} */ ...severities) => all.filter(({severity}) => severities.includes(severity));
    return html`${status.healthy ? this.allWell(status) : nothing} ${this.conditions(of('ERROR'), 'error')}
    ${this.conditions(of('WARNING', 'UNKNOWN'), 'warning')} ${this.conditions(of('INFO'), '')}
    ${redundancyPanel(status)} ${this.blobs(status)}`;
  }

  /** @param {Status} status */
  allWell({nodes}) {
    const drives = (nodes[0]?.drives ?? []).filter(({leaving}) => !leaving).length;
    const alone =
      drives > 1
        ? `This is a single node with ${drives} drives: its data has no copy on another machine. Add nodes, or make backups.`
        : 'This is a single node: its data has no copy elsewhere. Add nodes, or make backups.';
    return html`<div class="notice healthy" role="status">
      <div>
        <p><strong>Healthy.</strong></p>
        <p>
          ${nodes.length > 1
            ? `All ${nodes.length} nodes are up, and no copy of any object is known to be missing.`
            : alone}
        </p>
      </div>
    </div>`;
  }

  /** @param {Condition[]} conditions @param {string} style */
  conditions(conditions, style) {
    return conditions.length === 0
      ? nothing
      : html`<div class="notice ${style}" role="status">
          ${style ? icon('warning') : nothing}
          <div>
            ${conditions.map(
              ({name, summary, next}) =>
                html`<div class="finding">
                  <p><strong>${summary}</strong> <span class="badge">${name}</span></p>
                  <p>${next}</p>
                </div>`,
            )}
          </div>
        </div>`;
  }

  /** @param {Status} status */
  blobs({blobs, healthy}) {
    if (healthy || !blobs) {
      return nothing;
    }
    const row = (/** @type {string} */ title, /** @type {number | null} */ count, /** @type {string} */ meaning) =>
      html`<dt>${title}</dt>
        <dd>${count === null ? 'Unknown' : number(count)} <span class="faint">${meaning}</span></dd>`;
    return html`<section class="panel" aria-label="Blobs">
      <header><h2>Blobs</h2></header>
      <div>
        <dl class="facts">
          ${row('Degraded', blobs.degraded, 'can be read, from fewer copies')}
          ${row('Unavailable', blobs.unavailable, 'cannot be read until a node or drive is back')}
          ${row('Lost', blobs.lost, 'have no intact copy')}
        </dl>
      </div>
    </section>`;
  }

  /** @param {Status} status */
  map({nodes, groups}) {
    const zones = [...new Set(nodes.map(({zone}) => zone))].sort();
    return html`<div class="zones">
      ${zones.map(
        (zone) =>
          html`<section class="panel" aria-label="Zone ${zone}">
            <header><h2>${zone}</h2></header>
            <ul class="plain">
              ${nodes.filter((node) => node.zone === zone).map((node) => this.node(node, groups))}
            </ul>
          </section>`,
      )}
    </div>`;
  }

  /** @param {Node} node @param {import('../api/status.js').Group[]} groups */
  node(node, groups) {
    const [state, style] = stateOf(node);
    const leads = groups.filter(({leader}) => node.id !== 'self' && leader === node.id).map(({name}) => groupTitle(name));
    const {freeBytes = 0, bytes: size = 0} = node.disk ?? {};
    const left = node.missingRuns + node.unmovedRuns;
    return html`<li class="node">
      <div class="actions">
        <strong class="verbatim plain-text">${nameOf(node)}</strong>
        <span class="badge ${style}">${state}</span>
      </div>
      ${size > 0
        ? html`<meter
              min="0"
              max=${size}
              high=${size * 0.9}
              value=${size - freeBytes}
              aria-label="Disk of ${nameOf(node)}"
            ></meter>
            <span class="faint">${bytes(freeBytes)} free of ${bytes(size)}</span>`
        : nothing}
      ${leads.length > 0 ? html`<span class="faint">Leader of: ${leads.join(', ')}</span>` : nothing}
      ${left > 0 ? html`<span class="faint">${number(left)} ${left === 1 ? 'copy' : 'copies'} missing</span>` : nothing}
      ${node.overload ? html`<span class="faint">${overloadOf(node)}</span>` : nothing}
      ${lastCheck(node) ? html`<span class="faint">${lastCheck(node)}</span>` : nothing}
      ${(node.activities ?? []).map((activity) => this.activity(activity, node))}
      ${driveList(node.drives ?? [], nameOf(node))}
    </li>`;
  }

  /** @param {import('../api/status.js').Activity} activity @param {Node} node */
  activity(activity, node) {
    const {title, facts} = activityText(activity);
    return html`<span>${title}</span>
      <progress max="100" value=${activity.percent ?? nothing} aria-label="${title} on ${nameOf(node)}"></progress>
      ${facts ? html`<span class="faint">${facts}</span>` : nothing}`;
  }

  /** @param {Status} status */
  groups({groups, nodes}) {
    if (nodes.length < 2) {
      return nothing;
    }
    const name = (/** @type {string} */ id) => {
      const node = nodes.find((one) => one.id === id);
      return node ? nameOf(node) : id.slice(0, 8);
    };
    return html`<section class="panel" aria-label="Leaders">
      <header><h2>Leaders</h2></header>
      <div>
        <p class="faint">
          The index of the region and the index of each zone are replicated by Raft groups, each with one leader.
        </p>
        <dl class="facts">
          ${groups.map(
            (group) =>
              html`<dt>${groupTitle(group.name)}</dt>
                <dd>
                  ${group.leader ? name(group.leader) : html`<span class="badge danger">No leader</span>`}
                  <span class="faint">voters: ${group.voters.map(name).join(', ')}</span>
                </dd>`,
          )}
        </dl>
      </div>
    </section>`;
  }

  plots() {
    return html`<div class="plots">
      <section class="panel" aria-label="Requests">
        <header><h2>Requests per second</h2></header>
        <div>
          <live-plot
            label="Requests per second"
            .series=${['All', 'Failed']}
            .format=${(/** @type {number} */ value) => number(Math.round(value * 10) / 10)}
            .data=${this.rates}
          ></live-plot>
        </div>
      </section>
      <section class="panel" aria-label="Latency">
        <header><h2>Latency</h2></header>
        <div>
          <live-plot
            label="Latency"
            .series=${['p50', 'p99']}
            .format=${(/** @type {number} */ value) => `${number(Math.round(value * 10_000) / 10)} ms`}
            .least=${0.001}
            .data=${this.times}
          ></live-plot>
        </div>
      </section>
    </div>
    <p class="faint">The charts show the node that serves this page.</p>`;
  }
}
customElements.define('cluster-view', ClusterView);

/** Adds a value to each series and forgets the oldest. @param {(number | null)[][]} data @param {(number | null)[]} values */
function added(data, values) {
  return data.map((series, i) => [...series, values[i]].slice(-POINTS_MAX));
}
