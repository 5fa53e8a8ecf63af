/** The frame of the console: navigation, the view of the current address, sign-in and sign-out. */

import {html, nothing} from 'lit';
import {followHealth} from './api/health.js';
import {session} from './api/session.js';
import {askNextTime, PROVIDER} from './api/sign-on.js';
import {uploads} from './api/upload.js';
import {offeredSections, SECTIONS} from './routes.js';
import {address, routeOf} from './ui/address.js';
import {errorBox} from './ui/error.js';
import './ui/health-banner.js';
import {icon} from './ui/icons.js';
import {manualButton, manualLink} from './ui/manual.js';
import './ui/notify.js';
import './ui/upload-panel.js';
import {PageElement, View} from './ui/view.js';
import './view/sign-in.js';
import './view/sign-on.js';

const THEMES = ['system', 'light', 'dark'];

class Shell extends PageElement {
  static properties = {view: {state: true}, error: {state: true}, theme: {state: true}};

  constructor() {
    super();
    /** @type {View | undefined} */
    this.view = undefined;
    /** @type {unknown} */
    this.error = undefined;
    this.theme = localStorage.getItem('coffer-theme') ?? 'system';
    this.applyTheme();
    followHealth(this);
    window.addEventListener('hashchange', () => void this.navigate());
    session.addEventListener('change', () => this.sessionChanged());
    void this.navigate();
  }

  sessionChanged() {
    if (!session.user) {
      this.view = undefined;
    } else if (!this.view) {
      void this.navigate();
    }
    this.requestUpdate();
  }

  updated() {
    const dialog = this.querySelector('dialog');
    if (dialog && !dialog.open) {
      dialog.showModal();
    }
  }

  /** Opens the view of the address. A view stays when only the parameters of the address change. */
  async navigate() {
    if (!session.user) {
      return;
    }
    const hash = location.hash;
    const route = routeOf(hash);
    const section = this.section(route.parts[0]);
    try {
      const name = await section.open(route.parts);
      if (hash !== location.hash || !session.user) {
        return;
      }
      const view =
        this.view?.localName === name && address(this.view.route.parts) === address(route.parts)
          ? this.view
          : /** @type {View} */ (document.createElement(name));
      view.route = route;
      document.title = `${[section.title, ...route.parts.slice(1, 2)].join(' · ')} · Coffer`;
      this.error = undefined;
      if (this.view !== view) {
        this.view = view;
        window.scrollTo(0, 0);
      }
    } catch (error) {
      this.error = error;
    }
    this.requestUpdate();
  }

  /** @param {string | undefined} name */
  section(name) {
    return SECTIONS.find((section) => section.name === name) ?? SECTIONS[0];
  }

  applyTheme() {
    document.documentElement.dataset.theme = this.theme;
  }

  changeTheme() {
    this.theme = THEMES[(THEMES.indexOf(this.theme) + 1) % THEMES.length];
    localStorage.setItem('coffer-theme', this.theme);
    this.applyTheme();
  }

  render() {
    return session.user ? this.frame(session.user) : this.welcome();
  }

  welcome() {
    return html`<main class="welcome">
      <h1>${this.logo()} Coffer</h1>
      ${PROVIDER ? html`<sign-on></sign-on>` : nothing}
      <p class=${PROVIDER ? 'other-sign-in' : nothing}>
        ${PROVIDER ? 'Or use' : 'Sign in with'} an access key of this server.
      </p>
      <sign-in></sign-in>
      <p class="faint">
        Is this a new store? The root user’s access key is in the file <code>root-credentials</code> in the node’s data
        folder, unless you set your own at the start.
      </p>
      <p class="faint">
        The console keeps only temporary credentials, in this tab, until you sign out.
        ${manualLink('docs/README.md', 'Read the manual')}
      </p>
    </main>`;
  }

  logo() {
    return html`<img src="icon.svg" alt="" width="28" height="28" />`;
  }

  /** @param {import('./api/session.js').User} user */
  frame(user) {
    const current = this.section(routeOf(location.hash).parts[0]);
    return html`<a class="skip" href="#main" @click=${this.skip}>Skip to content</a>
      <header class="bar">
        <a class="brand" href="#/">${this.logo()} <span>Coffer</span></a>
        <nav aria-label="Sections">
          ${offeredSections(user, () => this.requestUpdate()).map(
            (section) =>
              html`<a
                href=${address([section.name])}
                aria-current=${section === current ? 'page' : nothing}
                >${icon(section.icon)} <span>${section.title}</span></a
              >`,
          )}
        </nav>
        <div class="account">
          <span class="who" title=${user.arn}>${user.name}</span>
          ${manualButton(current.manual ?? 'docs/README.md')}
          <button
            class="quiet"
            title="Theme: ${this.theme}"
            aria-label="Theme: ${this.theme}"
            @click=${this.changeTheme}
          >
            ${icon('theme')}
          </button>
          <button class="quiet" title="Sign out" aria-label="Sign out" @click=${this.signOut}>
            ${icon('leave')}
          </button>
        </div>
      </header>
      <health-banner ?listed=${current.name === 'cluster'}></health-banner>
      <main id="main" tabindex="-1">${errorBox(this.error)} ${this.view}</main>
      <upload-panel></upload-panel>
      <coffer-notes></coffer-notes>
      ${session.ended ? this.signInAgain(user) : nothing}`;
  }

  /** @param {Event} event */
  skip(event) {
    event.preventDefault();
    this.querySelector('main')?.focus();
  }

  signOut() {
    void uploads.clear();
    if (session.user?.role) {
      askNextTime();
    }
    session.signOut();
    document.querySelectorAll('coffer-dialog').forEach((dialog) => dialog.remove());
  }

  /** @param {import('./api/session.js').User} user */
  signInAgain(user) {
    return html`<dialog
      aria-labelledby="again"
      @cancel=${(/** @type {Event} */ event) => event.preventDefault()}
    >
      <div class="dialog-content">
        <h2 id="again">Sign in again</h2>
        <p>
          The credentials of <strong>${user.name}</strong> have expired. Sign in to continue;
          ${user.role
            ? 'you return to this page, but without unsaved forms and unfinished uploads.'
            : 'your forms and uploads are kept.'}
        </p>
        ${user.role ? html`<sign-on .lastRole=${user.role}></sign-on>` : html`<sign-in></sign-in>`}
        <button type="button" class="quiet" @click=${this.signOut}>Sign out instead</button>
      </div>
    </dialog>`;
  }
}
customElements.define('coffer-console', Shell);
