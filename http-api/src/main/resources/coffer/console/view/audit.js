/** Who did what: the audit log of all nodes, filtered and live. */

import {html, nothing} from 'lit';
import {iamList} from '../api/iam.js';
import {lookupEvents} from '../api/trail.js';
import {text} from '../api/xml.js';
import {address} from '../ui/address.js';
import {openDialog} from '../ui/dialog.js';
import {dateTime} from '../ui/format.js';
import {icon} from '../ui/icons.js';
import '../ui/table.js';
import {emptyState, View} from '../ui/view.js';

/** @typedef {import('../api/trail.js').Event} Event */

const LIVE_MILLIS = 4000;

/** The filters by their names in the address. */
const ATTRIBUTES = {person: 'Username', event: 'EventName', about: 'ResourceName'};

/** What people look for most; any other name can be typed. */
const EVENTS = [
  'CreateBucket',
  'DeleteBucket',
  'PutBucketPolicy',
  'PutBucketEncryption',
  'CreateSession',
  'CreateUser',
  'DeleteUser',
  'CreateAccessKey',
  'AttachUserPolicy',
  'PutUserPolicy',
  'AssumeRole',
  'CreateKey',
  'DisableKey',
  'ScheduleKeyDeletion',
  'PutKeyPolicy',
  'Decrypt',
];

class AuditView extends View {
  static properties = {
    events: {state: true},
    token: {state: true},
    live: {state: true},
    people: {state: true},
  };

  constructor() {
    super();
    /** @type {Event[]} */
    this.events = [];
    /** @type {string | undefined} */
    this.token = undefined;
    this.live = true;
    /** Whether the events lack those of a node. */
    this.partial = false;
    /** @type {string[]} */
    this.people = [];
    /** @type {ReturnType<typeof setInterval> | undefined} */
    this.timer = undefined;
    /** @type {import('../ui/table.js').Column<Event>[]} */
    this.columns = [
      {label: 'Time', style: 'time', cell: ({time}) => dateTime(time)},
      {label: 'User', style: 'narrow', cell: ({who}) => html`<span class="verbatim">${who}</span>`},
      {
        label: 'Event',
        style: 'event',
        cell: (event) =>
          html`<button class="link" @click=${() => showEvent(event)}>${event.name}</button>
            ${event.error ? html`<span class="badge danger">failed</span>` : nothing}`,
      },
      {
        label: 'Resource',
        style: 'wide',
        cell: ({about}) => html`<span class="verbatim">${about.join(', ')}</span>`,
      },
      {label: 'Source IP', style: 'wide narrow', cell: ({record}) => record.sourceIPAddress},
    ];
  }

  connectedCallback() {
    super.connectedCallback();
    this.timer = setInterval(() => void this.refresh(), LIVE_MILLIS);
    void this.loadPeople();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.timer);
  }

  async loadPeople() {
    try {
      this.people = ['root', ...(await iamList('ListUsers', 'Users')).map((one) => text(one, 'UserName'))];
    } catch {
      // Whoever may not list users can still type a name.
    }
  }

  /** @param {string} name */
  given(name) {
    return this.route.parameters.get(name) ?? '';
  }

  get filter() {
    /** @type {Record<string, string>} */
    const attributes = this.given('reads') ? {} : {ReadOnly: 'false'};
    for (const [name, attribute] of Object.entries(ATTRIBUTES)) {
      if (this.given(name)) {
        attributes[attribute] = this.given(name);
      }
    }
    return attributes;
  }

  /** @param {string} name */
  time(name) {
    return this.given(name) ? new Date(this.given(name)) : undefined;
  }

  async load() {
    /** @param {boolean} partial */
    const show = async (partial) => {
      const page = await lookupEvents(this.filter, {start: this.time('from'), end: this.time('to'), partial});
      this.events = page.events;
      this.token = page.token;
      this.partial = partial;
    };
    try {
      await show(false);
    } catch (error) {
      // The error names the nodes that do not answer, and stays above the events of the others.
      if (/** @type {any} */ (error).status === 503) {
        await show(true);
      }
      throw error;
    }
  }

  async more() {
    const route = this.route;
    try {
      const page = await lookupEvents(this.filter, {
        start: this.time('from'),
        end: this.time('to'),
        token: this.token,
        partial: this.partial,
      });
      if (route === this.route && this.isConnected) {
        this.events = [...this.events, ...page.events];
        this.token = page.token;
      }
    } catch (error) {
      this.error = error;
      this.token = undefined;
    }
  }

  /** Puts what has happened meanwhile on top. */
  async refresh() {
    if (!this.live || this.loading || this.error || this.given('to') || document.hidden) {
      return;
    }
    const route = this.route;
    const start = this.events[0]?.time ?? this.time('from');
    try {
      const {events} = await lookupEvents(this.filter, {start});
      const known = new Set(this.events.slice(0, 200).map(({id}) => id));
      const added = events.filter(({id}) => !known.has(id));
      if (route === this.route && added.length > 0) {
        this.events = [...added, ...this.events];
      }
    } catch (error) {
      this.error = error;
    }
  }

  /** Puts the filters into the address, which reloads. */
  apply() {
    const form = /** @type {HTMLFormElement} */ (this.querySelector('form'));
    /** @type {Record<string, string>} */
    const given = {};
    new FormData(form).forEach((value, name) => (given[name] = String(value).trim()));
    location.hash = address(['audit'], given);
  }

  render() {
    const none = this.events.length === 0 && !this.token;
    return html`<div class="title">
        <h1>Audit</h1>
        <button aria-pressed=${this.live} class="live" @click=${() => (this.live = !this.live)}>
          ${this.live ? 'Live' : 'Paused'}
        </button>
      </div>
      ${this.filters()} ${this.problem()}
      ${none
        ? this.loading || this.error
          ? nothing
          : emptyState(
              'Nothing found',
              this.given('reads')
                ? 'No events match the filter. Older records may have been deleted.'
                : 'No changes match the filter. Read-only events are hidden.',
              this.given('reads')
                ? nothing
                : html`<a class="button" href=${address(['audit'], {...this.parameters(), reads: 'on'})}
                    >Include read-only events</a
                  >`,
            )
        : html`<data-table
            label="Events"
            .columns=${this.columns}
            .rows=${this.events}
            .more=${this.token ? () => this.more() : undefined}
          ></data-table>`}
      <p class="faint below">
        These are the audit logs of all nodes; records of a node that is down appear when it is back.
        Reads and writes of object data are not recorded.
      </p>`;
  }

  parameters() {
    return Object.fromEntries(this.route.parameters);
  }

  filters() {
    return html`<form
      class="filters"
      aria-label="Filter"
      @change=${this.apply}
      @submit=${(/** @type {SubmitEvent} */ event) => {
        event.preventDefault();
        this.apply();
      }}
    >
      ${this.choice('person', 'User', this.people, 'All')}
      ${this.choice('event', 'Event', EVENTS, 'All')}
      ${this.choice('about', 'Bucket or other resource', [], 'All')}
      <label class="field">
        <span>From</span>
        <input type="datetime-local" name="from" .value=${this.given('from')} />
      </label>
      <label class="field">
        <span>To</span>
        <input type="datetime-local" name="to" .value=${this.given('to')} />
      </label>
      <label class="check">
        <input type="checkbox" name="reads" .checked=${this.given('reads') !== ''} />
        Read-only events
      </label>
    </form>`;
  }

  /** @param {string} name @param {string} label @param {string[]} options @param {string} placeholder */
  choice(name, label, options, placeholder) {
    return html`<label class="field">
        <span>${label}</span>
        <input
          name=${name}
          list="${name}-options"
          spellcheck="false"
          autocomplete="off"
          placeholder=${placeholder}
          .value=${this.given(name)}
        />
      </label>
      <datalist id="${name}-options">
        ${options.map((option) => html`<option value=${option}></option>`)}
      </datalist>`;
  }
}
customElements.define('audit-view', AuditView);

/** @param {Event} event */
function showEvent({time, name, source, who, about, error, record}) {
  void openDialog({
    title: name,
    wide: true,
    content: () =>
      html`${error
          ? html`<div class="notice error">
              ${icon('warning')}
              <div><strong>${error}</strong> <span class="verbatim">${record.errorMessage ?? ''}</span></div>
            </div>`
          : nothing}
        <dl class="facts">
          <dt>Time</dt>
          <dd>${dateTime(time)}</dd>
          <dt>User</dt>
          <dd class="verbatim">${record.userIdentity?.arn ?? who}</dd>
          <dt>Service</dt>
          <dd>${source}</dd>
          ${about.length > 0
            ? html`<dt>Resource</dt>
                <dd class="verbatim">${about.join('\n')}</dd>`
            : nothing}
          <dt>Source IP</dt>
          <dd class="verbatim">${record.sourceIPAddress} ${record.userAgent}</dd>
        </dl>
        <details open>
          <summary>Event record</summary>
          <pre class="verbatim">${JSON.stringify(record, null, 2)}</pre>
        </details>`,
  });
}
