/** The views, in the order of the navigation. A view's module is loaded when it is first opened. */

import {LAB} from './lab.js';

/**
 * @typedef {object} Section
 * @property {string} name the first part of the address behind `#/`
 * @property {string} title
 * @property {import('./ui/icons.js').Icon} icon
 * @property {(parts: string[]) => Promise<string>} open loads the module of the view for the parts of
 *     an address; returns the name of its element
 */

/** @type {Section[]} */
export const SECTIONS = [
  {
    name: 'buckets',
    title: 'Buckets',
    icon: 'bucket',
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
    name: 'keys',
    title: 'Keys',
    icon: 'key',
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
    name: 'audit',
    title: 'Audit',
    icon: 'audit',
    open: async () => {
      await import('./view/audit.js');
      return 'audit-view';
    },
  },
  {
    name: 'cluster',
    title: 'Cluster',
    icon: 'cluster',
    open: async () => {
      await import('./view/cluster.js');
      return 'cluster-view';
    },
  },
  ...LAB,
];
