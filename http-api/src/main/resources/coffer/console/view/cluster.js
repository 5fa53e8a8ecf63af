/** The cluster: its health in words, zones, nodes and their background work, and what this node does right now. */

import {html, nothing} from 'lit';
import {allowedActions, latency} from '../api/admin.js';
import {followHealth, health} from '../api/health.js';
import {isClosed, quantile, requests} from '../api/status.js';
import {messageOf} from '../ui/error.js';
import {warningBox} from '../ui/fields.js';
import {bytes, dateTime, milliseconds, number} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import {manualLink} from '../ui/manual.js';
import '../ui/root-key-warning.js';
import {emptyState, View} from '../ui/view.js';
import {backlogPanel} from './cluster/backlogs.js';
import {addDriveButton, driveButtons} from './cluster/drive-actions.js';
import {driveList} from './cluster/drives.js';
import {activityText, conditionsOf, groupTitle, lastCheck, nameOf, nodeName, overloadOf, stateOf} from './cluster/health.js';
import {latencyPanel, slowWarning} from './cluster/latency.js';
import {maintenanceButton, maintenanceOf} from './cluster/maintenance.js';
import './cluster/plot.js';
import {redundancyPanel} from './cluster/redundancy.js';

/** @typedef {import('../api/status.js').Status} Status */
/** @typedef {import('../api/status.js').Node} Node */
/** @typedef {import('../api/status.js').Condition} Condition */

const PAUSE_MILLIS = 2000;
/** Longer, since each call of the admin API is audited. */
const LATENCY_PAUSE_MILLIS = 15_000;
/** What a plot shows: five minutes. */
const POINTS_MAX = 150;

class ClusterView extends View {
  static properties = {
    rates: {state: true},
    times: {state: true},
    requestsError: {state: true},
    allowed: {state: true},
    latency: {state: true},
  };

  constructor() {
    super();
    followHealth(this);
    /** The actions of the admin API that the user has. @type {Set<string>} */
    this.allowed = new Set();
    /** @type {import('../api/admin.js').Latency | Error | undefined} */
    this.latency = undefined;
    this.latencyAt = 0;
    /** @type {unknown} */
    this.requestsError = undefined;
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
    if (!document.hidden && !health.refusal) {
      await Promise.all([health.refresh(), this.followRequests(), this.followLatency()]);
    }
    this.loading = false;
    if (this.isConnected) {
      this.timer = setTimeout(() => void this.follow(), PAUSE_MILLIS);
    }
  }

  async followRequests() {
    if (!isClosed(this.requestsError)) {
      this.requestsError = await this.loadRequests().catch((error) => error);
    }
  }

  async followLatency() {
    if (Date.now() - this.latencyAt < LATENCY_PAUSE_MILLIS) {
      return;
    }
    this.latencyAt = Date.now();
    this.allowed = await allowedActions().catch(() => this.allowed);
    this.latency = this.allowed.has('GetLatency') ? await latency().catch((error) => error) : undefined;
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
    const {status, refusal} = health;
    return html`<div class="title"><h1>Cluster</h1></div>
      ${refusal
        ? emptyState(
            'You may not read the status',
            'It is for users of the operator’s account with a policy such as CofferAdminReadOnlyAccess.',
            html`<p class="faint">${messageOf(refusal)}</p>`,
          )
        : html`${this.problem()} ${status ? this.store(status) : nothing} ${this.plots()}`}`;
  }

  /** @param {Status} status */
  store(status) {
    return html`${health.error ? warningBox(`This is the status of ${dateTime(health.readAt)}, the last one that was read.`) : nothing}
    ${this.health(status)} ${this.map(status)} ${latencyPanel(this.latency, status)} ${this.groups(status)}
    ${backlogPanel(status)}`;
  }

  /** @param {Status} status */
  health(status) {
    const all = conditionsOf(status);
    const of = (/** @type {string[]} */ ...severities) => all.filter(({severity}) => severities.includes(severity));
    const notes = of('INFO');
    return html`${health.good ? this.allWell(status) : nothing} ${this.conditions(of('ERROR'), 'error')}
    ${this.conditions(of('WARNING', 'UNKNOWN'), 'warning')} ${this.conditions(notes.filter(isRisk), 'warning')}
    ${this.conditions(notes.filter((note) => !isRisk(note)), '')}
    <root-key-warning></root-key-warning>
    ${slowWarning(this.latency, status)} ${redundancyPanel(status)} ${this.blobs(status)}`;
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
                  <p>${next} ${manualLink(`docs/reference/health.md#${name}`, 'Read about this condition')}</p>
                </div>`,
            )}
          </div>
        </div>`;
  }

  /** @param {Status} status */
  blobs({blobs, healthy}) {
    if (healthy) {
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
  map(status) {
    const {nodes} = status;
    const zones = [...new Set(nodes.map(({zone}) => zone))].sort();
    return html`<div class="zones">
      ${zones.map(
        (zone) =>
          html`<section class="panel" aria-label="Zone ${zone}">
            <header><h2>${zone}</h2></header>
            <ul class="plain">
              ${nodes.filter((node) => node.zone === zone).map((node) => this.node(node, status))}
            </ul>
          </section>`,
      )}
    </div>`;
  }

  /** @param {Node} node @param {Status} status */
  node(node, status) {
    const {groups} = status;
    const maintenance = maintenanceOf(status, node);
    const changed = () => void health.refresh();
    // A confirmation must not describe a state that may be gone.
    const allowed = health.error ? new Set() : this.allowed;
    const buttons = [maintenanceButton(status, node, allowed, changed), addDriveButton(node, allowed, changed)];
    const [state, style] = stateOf(node);
    const leads = groups.filter(({leader}) => node.id !== 'self' && leader === node.id).map(({name}) => groupTitle(name));
    const {freeBytes, bytes: size} = node.disk;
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
      ${left > 0 ? html`<span class="faint">${number(left)} ${left === 1 ? 'copy or shard' : 'copies or shards'} missing</span>` : nothing}
      ${maintenance ? html`<span>In maintenance until ${dateTime(maintenance.until)}</span>` : nothing}
      ${node.overload ? html`<span class="faint">${overloadOf(node)}</span>` : nothing}
      ${lastCheck(node) ? html`<span class="faint">${lastCheck(node)}</span>` : nothing}
      ${node.activities.map((activity) => this.activity(activity, node))}
      ${driveList(node, (drive) => driveButtons({status, node, drive}, allowed, changed))}
      ${buttons.some((button) => button !== nothing) ? html`<div class="actions">${buttons}</div>` : nothing}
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
  groups(status) {
    const {groups, nodes} = status;
    if (nodes.length < 2) {
      return nothing;
    }
    const name = (/** @type {string} */ id) => nodeName(status, id);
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
    if (isClosed(this.requestsError)) {
      return html`<p class="faint">There are no charts, since the metrics cannot be read from here.</p>`;
    }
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
        <header><h2>Latency of requests</h2></header>
        <div>
          <live-plot
            label="Latency"
            .series=${['p50', 'p99']}
            .format=${(/** @type {number} */ value) => milliseconds(value * 1000)}
            .least=${0.001}
            .data=${this.times}
          ></live-plot>
        </div>
      </section>
    </div>
    <p class="faint">
      The charts show the node that serves this page.
      ${this.requestsError ? `They have stopped. ${messageOf(this.requestsError)}` : nothing}
    </p>`;
  }
}
customElements.define('cluster-view', ClusterView);

/** Whether a condition deserves attention although it leaves the store healthy. @param {Condition} condition */
function isRisk({name}) {
  return name === 'DRIVES_SHARE_FILE_SYSTEM';
}

/** Adds a value to each series and forgets the oldest. @param {(number | null)[][]} data @param {(number | null)[]} values */
function added(data, values) {
  return data.map((series, i) => [...series, values[i]].slice(-POINTS_MAX));
}
