/** The session of the user: temporary credentials that only this tab has. */

import {forget, keep, recall} from './kept-session.js';
import {nodeTime, perform, presigned, ServiceError} from './request.js';
import {first, parseXml, text} from './xml.js';

/** @typedef {import('./request.js').Call} Call */
/** @typedef {import('./request.js').Credentials} Credentials */

/**
 * Who is signed in.
 *
 * @typedef {object} User
 * @property {string} arn
 * @property {string} account
 * @property {string} name as the identity provider has it, or else the last part of the ARN
 * @property {string} [role] known after single sign-on
 * @property {Date} [expires] unknown if temporary credentials were typed
 */

/** Errors of credentials that were valid before. */
const ENDED = new Set([
  'ExpiredToken',
  'ExpiredTokenException',
  'InvalidAccessKeyId',
  'InvalidClientTokenId',
  'InvalidToken',
  'UnrecognizedClientException',
]);

/** Tells with the event `change` that somebody signed in or out, or has to sign in again. */
class Session extends EventTarget {
  /** @type {Credentials | undefined} */
  #credentials;
  /** @type {User | undefined} */
  user;
  /** Whether calls wait until the user has signed in again. */
  ended = false;
  /** @type {(() => void)[]} */
  #waiting = [];

  constructor() {
    super();
    const kept = recall();
    const expires = kept?.user.expires ? new Date(kept.user.expires) : undefined;
    if (expires && expires <= nodeTime()) {
      forget();
    } else if (kept) {
      this.#credentials = kept.credentials;
      this.user = {...kept.user, expires};
    }
  }

  /**
   * Exchanges an access key for temporary credentials, which are all that is kept. Temporary
   * credentials are used as they are. Fails with ServiceError.
   *
   * @param {Credentials} typed
   */
  async signIn(typed) {
    const temporary = typed.sessionToken
      ? {credentials: typed, expires: undefined}
      : await exchange(typed);
    await this.begin(temporary);
  }

  /**
   * Begins or continues the session with temporary credentials. Fails with ServiceError.
   *
   * @param {{credentials: Credentials, expires?: Date}} temporary
   * @param {{name: string, role: string}} [person] after single sign-on
   */
  async begin(temporary, person) {
    const identity = first(
      await query('sts', 'GetCallerIdentity', {}, temporary.credentials),
      'GetCallerIdentityResult',
    );
    const arn = text(identity, 'Arn');
    if (this.user && this.user.arn !== arn) {
      throw new ServiceError(
        'OtherUser',
        `You are signed in as ${this.user.name}. Sign out first to continue as another user.`,
        0,
        '',
      );
    }
    this.#credentials = temporary.credentials;
    this.user = {
      arn,
      account: text(identity, 'Account'),
      name: arn.slice(arn.lastIndexOf(':') + 1).replace(/^(user|assumed-role)\//, ''),
      expires: temporary.expires,
      ...person,
    };
    keep({credentials: this.#credentials, user: this.user});
    this.ended = false;
    this.#waiting.splice(0).forEach((resume) => resume());
    this.dispatchEvent(new Event('change'));
  }

  /** Forgets the credentials. Whatever still waits for them fails. */
  signOut() {
    forget();
    this.#credentials = undefined;
    this.user = undefined;
    this.ended = false;
    this.#waiting.splice(0).forEach((resume) => resume());
    this.dispatchEvent(new Event('change'));
  }

  /** Waits until the user has signed in again. */
  #renewed() {
    if (!this.ended) {
      this.ended = true;
      this.dispatchEvent(new Event('change'));
    }
    return /** @type {Promise<void>} */ (new Promise((resume) => this.#waiting.push(resume)));
  }

  /**
   * Sends a call as the user. Fails with ServiceError.
   *
   * @param {Call} call
   * @returns {Promise<Response>}
   */
  send(call) {
    return this.authorize((credentials) => perform(call, credentials));
  }

  /**
   * Does something with the credentials of the user. If they have expired, it is done again when the
   * user has signed in again.
   *
   * @template T
   * @param {(credentials: Credentials) => Promise<T>} request fails with ServiceError
   * @returns {Promise<T>}
   */
  async authorize(request) {
    for (;;) {
      const credentials = this.#required();
      if (this.ended) {
        await this.#renewed();
        continue;
      }
      try {
        return await request(credentials);
      } catch (error) {
        if (!(error instanceof ServiceError && ENDED.has(error.code))) {
          throw error;
        }
        // Another call may have found out before, and the user signed in meanwhile.
        if (credentials === this.#credentials) {
          await this.#renewed();
        }
      }
    }
  }

  /** Returns a URL for one GET. @param {Call} call @param {number} seconds */
  presign(call, seconds) {
    return presigned(call, this.#required(), seconds);
  }

  #required() {
    if (!this.#credentials) {
      throw new ServiceError('NotSignedIn', 'You are not signed in.', 0, '');
    }
    return this.#credentials;
  }
}

/** @param {Credentials} typed */
async function exchange(typed) {
  const root = await query('sts', 'GetSessionToken', {}, typed);
  return issuedIn(first(root, 'GetSessionTokenResult'));
}

/** The temporary credentials in a result of STS. @param {Element | undefined} result */
export function issuedIn(result) {
  const issued = first(result, 'Credentials');
  return {
    credentials: {
      accessKeyId: text(issued, 'AccessKeyId'),
      secretAccessKey: text(issued, 'SecretAccessKey'),
      sessionToken: text(issued, 'SessionToken'),
    },
    expires: new Date(text(issued, 'Expiration')),
  };
}

/**
 * @param {'iam' | 'sts'} service
 * @param {string} action
 * @param {Record<string, string>} parameters
 * @param {Credentials} credentials
 */
async function query(service, action, parameters, credentials) {
  const response = await perform(queryCall(service, action, parameters), credentials);
  return parseXml(await response.text());
}

/**
 * A call of AWS's query protocol.
 *
 * @param {'iam' | 'sts'} service
 * @param {string} action
 * @param {Record<string, string>} parameters
 * @returns {Call}
 */
export function queryCall(service, action, parameters) {
  const version = service === 'iam' ? '2010-05-08' : '2011-06-15';
  return {
    service,
    method: 'POST',
    headers: {'content-type': 'application/x-www-form-urlencoded; charset=utf-8'},
    body: new URLSearchParams({Action: action, Version: version, ...parameters}).toString(),
  };
}

export const session = new Session();
