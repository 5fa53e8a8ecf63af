/** The views, in the order of the navigation. A view's module is loaded when it is first opened. */

import {health} from './api/health.js';
import {LAB} from './lab.js';

/**
 * @typedef {object} Section
 * @property {string} name the first part of the address behind `#/`
 * @property {string} title
 * @property {import('./ui/icons.js').Icon} icon
 * @property {string} [manual] the page that explains it, as `manualLink` takes it
 * @property {(parts: string[]) => Promise<string>} open loads the module of the view for the parts of
 *     an address; returns the name of its element
 * @property {() => Promise<boolean>} [offered] whether the navigation shows it to the signed-in user;
 *     without it, to all
 * @property {() => boolean} [hidden] whether it has turned out to be of no use to that user
 */

/** @type {Section[]} */
export const SECTIONS = [
  {
    name: 'buckets',
    title: 'Buckets',
    icon: 'bucket',
    manual: 'docs/guide/console.md#buckets-and-objects',
    open: async ([, bucket]) => {
      if (bucket) {
        await import('./view/bucket.js');
        return 'bucket-view';
      }
      await import('./view/buckets.js');
      return 'buckets-view';
    },
  },
  {
    name: 'jobs',
    title: 'Jobs',
    icon: 'jobs',
    manual: 'docs/operate/batch.md',
    open: async ([, job]) => {
      if (job) {
        await import('./view/jobs/job.js');
        return 'job-view';
      }
      await import('./view/jobs.js');
      return 'jobs-view';
    },
  },
  {
    name: 'keys',
    title: 'Keys',
    icon: 'key',
    manual: 'docs/guide/encryption.md',
    open: async ([, key]) => {
      if (key) {
        await import('./view/keys/key.js');
        return 'key-view';
      }
      await import('./view/keys.js');
      return 'keys-view';
    },
  },
  {
    name: 'users',
    title: 'Users',
    icon: 'users',
    manual: 'docs/operate/users.md',
    open: async ([, kind, name]) => {
      if (kind === 'policy' && name) {
        await import('./view/users/policy.js');
        return 'managed-policy-view';
      }
      if (name) {
        await import('./view/users/identity.js');
        return 'identity-view';
      }
      await import('./view/users.js');
      return 'users-view';
    },
  },
  {
    name: 'accounts',
    title: 'Accounts',
    icon: 'accounts',
    manual: 'docs/operate/tenants.md',
    offered: async () => (await import('./api/accounts.js')).mayListAccounts(),
    open: async ([, account]) => {
      if (account) {
        await import('./view/accounts/account.js');
        return 'account-view';
      }
      await import('./view/accounts.js');
      return 'accounts-view';
    },
  },
  {
    name: 'audit',
    title: 'Audit',
    icon: 'audit',
    manual: 'docs/reference/audit-log.md',
    open: async () => {
      await import('./view/audit.js');
      return 'audit-view';
    },
  },
  {
    name: 'cluster',
    title: 'Cluster',
    icon: 'cluster',
    manual: 'docs/guide/console.md#health-drives-and-maintenance',
    hidden: () => Boolean(health.refusal),
    open: async () => {
      await import('./view/cluster.js');
      return 'cluster-view';
    },
  },
  ...LAB,
];

/** @type {WeakMap<object, Set<Section>>} */
const offers = new WeakMap();

/**
 * The sections that the navigation shows, as far as that is known yet.
 *
 * @param {import('./api/session.js').User} user
 * @param {() => void} changed is called when another one is known
 */
export function offeredSections(user, changed) {
  const known = offers.get(user) ?? new Set();
  if (!offers.has(user)) {
    offers.set(user, known);
    SECTIONS.forEach(async (section) => {
      if (await section.offered?.()) {
        known.add(section);
        changed();
      }
    });
  }
  return SECTIONS.filter((section) => (!section.offered || known.has(section)) && !section.hidden?.());
}
