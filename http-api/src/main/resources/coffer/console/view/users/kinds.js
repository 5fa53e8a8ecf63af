/** Users, groups and roles: what their operations have in common. */

/**
 * @typedef {object} Kind
 * @property {string} name as operations name it, such as in `ListUsers`
 * @property {string} title of the list
 * @property {string} noun
 * @property {string} about
 */

/** @type {Record<string, Kind>} */
export const KINDS = {
  user: {
    name: 'User',
    title: 'Users',
    noun: 'user',
    about: 'A user is a person or an application with its own access keys. Its policies define its permissions.',
  },
  group: {
    name: 'Group',
    title: 'Groups',
    noun: 'group',
    about: 'The policies of a group apply to all users in it.',
  },
  role: {
    name: 'Role',
    title: 'Roles',
    noun: 'role',
    about:
      'A role grants temporary credentials to users, or to applications with a token from your identity provider. It has no long-term access keys.',
  },
};

/** The parameter that names one, such as `UserName`. @param {Kind} kind @param {string} name */
export function named(kind, name) {
  return {[`${kind.name}Name`]: name};
}

/** A policy document, which IAM encodes like a part of a URL, laid out. @param {string} encoded */
export function layOut(encoded) {
  const text = decodeURIComponent(encoded);
  try {
    return JSON.stringify(JSON.parse(text), null, 2);
  } catch {
    return text;
  }
}
