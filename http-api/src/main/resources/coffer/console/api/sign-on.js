/**
 * Single sign-on: OpenID Connect's code flow with PKCE. The browser visits the provider, and the node
 * redeems the code there, so the page connects to no other host.
 */

import {refusal, ServiceError, unreachable} from './request.js';
import {issuedIn, session} from './session.js';
import {sha256} from './sha256.js';
import {all, first, parseXml, text} from './xml.js';

/** @typedef {{name: string, arn: string, seconds: string}} Role */

/**
 * A person whom the provider has vouched for.
 *
 * @typedef {object} Offer
 * @property {string} name
 * @property {string} sessionName
 * @property {string} token the ID token, which is never stored
 * @property {Role[]} roles
 */

/** The name of the identity provider; empty if the node has none. */
export const PROVIDER = document.documentElement.dataset.provider ?? '';

const ATTEMPT = 'coffer-sign-on';
const ASK = 'coffer-sign-on-asks';
const REDIRECT = `${location.origin}/-/console/`;

/** @param {Uint8Array} bytes */
function base64Url(bytes) {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}

function random() {
  return base64Url(crypto.getRandomValues(new Uint8Array(32)));
}

/**
 * Posts a form without a signature, and returns its result. Fails with ServiceError.
 *
 * @param {string} path
 * @param {Record<string, string>} parameters
 */
async function post(path, parameters) {
  const body = new URLSearchParams(parameters);
  const response = await fetch(path, {method: 'POST', body, credentials: 'omit'}).catch(() => {
    throw unreachable();
  });
  const answer = await response.text();
  if (!response.ok) {
    throw refusal(response.status, response.headers, answer);
  }
  return parseXml(answer).children[0];
}

/** Has the provider ask who is there, which it does not while its own session lasts. */
export function askNextTime() {
  localStorage.setItem(ASK, 'yes');
}

/** Leaves for the provider. @param {string} [role] the ARN to take, if it is offered again */
export async function leaveForProvider(role) {
  const provider = await post('/-/sign-on/Describe', {});
  const attempt = {state: random(), nonce: random(), verifier: random(), hash: location.hash, role};
  const url = new URL(text(provider, 'AuthorizationEndpoint'));
  Object.entries({
    response_type: 'code',
    client_id: text(provider, 'ClientId'),
    scope: text(provider, 'Scope'),
    redirect_uri: REDIRECT,
    state: attempt.state,
    nonce: attempt.nonce,
    code_challenge: base64Url(sha256(attempt.verifier)),
    code_challenge_method: 'S256',
    ...(localStorage.getItem(ASK) ? {prompt: 'login'} : {}),
  }).forEach(([name, value]) => url.searchParams.set(name, value));
  sessionStorage.setItem(ATTEMPT, JSON.stringify(attempt));
  location.assign(url);
}

/** Whether the provider has just sent the browser back. */
export function isBack() {
  const answer = new URLSearchParams(location.search);
  return answer.has('code') || answer.has('error');
}

/**
 * Takes the provider's answer out of the address and signs in. Fails with ServiceError.
 *
 * @returns {Promise<Offer | undefined>} if the person has to choose a role first
 */
export async function finish() {
  const answer = new URLSearchParams(location.search);
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT) ?? '{}');
  sessionStorage.removeItem(ATTEMPT);
  const own = attempt.state === answer.get('state');
  history.replaceState(history.state, '', REDIRECT + (own ? attempt.hash : ''));
  if (!own) {
    throw new ServiceError('OtherSignOn', 'This sign-in was not begun in this tab. Try again.', 0, '');
  }
  if (answer.has('error')) {
    const said = [answer.get('error'), answer.get('error_description')].filter(Boolean).join(': ');
    throw new ServiceError('IDPRejectedClaim', `${PROVIDER} refused the sign-in (${said}).`, 0, '');
  }
  const offer = await redeem(answer.get('code') ?? '', attempt);
  localStorage.removeItem(ASK);
  const {roles} = offer;
  const role = roles.length === 1 ? roles[0] : roles.find(({arn}) => arn === attempt.role);
  if (!role) {
    return offer;
  }
  await assume(offer, role);
  return undefined;
}

/**
 * @param {string} code
 * @param {{verifier: string, nonce: string}} attempt
 * @returns {Promise<Offer>}
 */
async function redeem(code, {verifier, nonce}) {
  const form = {Code: code, CodeVerifier: verifier, Nonce: nonce, RedirectUri: REDIRECT};
  const result = await post('/-/sign-on/Redeem', form).catch((error) => {
    if (error.code === 'AccessDenied') {
      askNextTime();
      error.code = 'NoSignOnAccess';
    }
    throw error;
  });
  return {
    name: text(result, 'UserName'),
    sessionName: text(result, 'RoleSessionName'),
    token: text(result, 'WebIdentityToken'),
    roles: all(first(result, 'Roles'), 'member').map((role) => ({
      name: text(role, 'RoleName'),
      arn: text(role, 'Arn'),
      seconds: text(role, 'MaxSessionDuration'),
    })),
  };
}

/** Begins the session in one of the offered roles. @param {Offer} offer @param {Role} role */
export async function assume(offer, role) {
  const result = await post('/', {
    Action: 'AssumeRoleWithWebIdentity',
    Version: '2011-06-15',
    RoleArn: role.arn,
    RoleSessionName: offer.sessionName,
    DurationSeconds: role.seconds,
    WebIdentityToken: offer.token,
  });
  await session.begin(issuedIn(result), {name: offer.name, role: role.arn});
}
