/** Signed requests to the node that serves the console. */

import {hex, sha256} from './sha256.js';
import {authorization, encodeQuery, presignedQuery, timestamp} from './sigv4.js';
import {parseXml, text} from './xml.js';

/** @typedef {import('./sigv4.js').Credentials} Credentials */

/**
 * A request to one of the APIs.
 *
 * @typedef {object} Call
 * @property {'s3' | 's3express' | 'kms' | 'iam' | 'sts' | 'sqs' | 'cloudtrail' | 'coffer'} service
 * @property {string} [method] GET by default
 * @property {string} [path] encoded; the service's root by default
 * @property {Record<string, string | number | undefined>} [query] decoded
 * @property {Record<string, string | undefined>} [headers]
 * @property {string | Blob} [body]
 * @property {AbortSignal} [signal]
 */

/** The answer of a service that refused a request, or the failure to reach it. */
export class ServiceError extends Error {
  /**
   * @param {string} code as the service names the error
   * @param {string} message the service's own
   * @param {number} status of HTTP; 0 without an answer
   * @param {string} requestId
   */
  constructor(code, message, status, requestId) {
    super(message);
    this.name = 'ServiceError';
    this.code = code;
    this.status = status;
    this.requestId = requestId;
  }
}

const REGION = document.documentElement.dataset.region ?? 'us-east-1';
/** A node that answers 503 after so long has waited for others in vain: to ask again takes as long. */
const WAITED_MILLIS = 2000;
const UNSIGNED = 'UNSIGNED-PAYLOAD';

/** How far the node's clock is ahead of this browser's. Signatures name the time. */
let clockOffsetMillis = 0;

export function nodeTime() {
  return new Date(Date.now() + clockOffsetMillis);
}

/** @param {Call} call */
function queryOf(call) {
  return /** @type {[string, string][]} */ (
    Object.entries(call.query ?? {})
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name, String(value)])
  );
}

/**
 * Signs a call. Returns what `fetch` and `XMLHttpRequest` need.
 *
 * @param {Call} call
 * @param {Credentials} credentials
 * @returns {{url: string, headers: Record<string, string>}}
 */
export function signed(call, credentials) {
  const time = nodeTime();
  const query = queryOf(call);
  const path = call.path ?? '/';
  /** @type {Record<string, string>} */
  const headers = {host: location.host, 'x-amz-date': timestamp(time)};
  for (const [name, value] of Object.entries(call.headers ?? {})) {
    if (value !== undefined) {
      headers[name.toLowerCase()] = value;
    }
  }
  const payload = call.body instanceof Blob ? UNSIGNED : hex(sha256(call.body ?? ''));
  if (call.service.startsWith('s3')) {
    headers['x-amz-content-sha256'] = payload;
  }
  if (credentials.sessionToken) {
    headers['x-amz-security-token'] = credentials.sessionToken;
  }
  const scope = {region: REGION, service: call.service, time};
  const request = {method: call.method ?? 'GET', path, query, headers, payload};
  const {host, ...rest} = headers;
  const sent = Object.fromEntries(Object.entries(rest).map(([name, value]) => [name, asBytes(value)]));
  return {
    url: path + (query.length > 0 ? '?' + encodeQuery(query) : ''),
    headers: {...sent, authorization: authorization(request, credentials, scope)},
  };
}

/** Browsers send a byte for each character of a header, and the node reads UTF-8. @param {string} value */
function asBytes(value) {
  return String.fromCharCode(...new TextEncoder().encode(value));
}

/**
 * Returns a URL with which anybody may do one GET for a time.
 *
 * @param {Call} call
 * @param {Credentials} credentials
 * @param {number} seconds
 */
export function presigned(call, credentials, seconds) {
  const path = call.path ?? '/';
  const request = {
    method: 'GET',
    path,
    query: queryOf(call),
    headers: {host: location.host},
    payload: UNSIGNED,
  };
  const time = nodeTime();
  const scope = {region: REGION, service: call.service, time};
  return `${location.origin}${path}?${presignedQuery(request, credentials, scope, seconds)}`;
}

/**
 * Sends a call. Fails with ServiceError, or with AbortError if its signal says so.
 *
 * @param {Call} call
 * @param {Credentials} credentials
 * @returns {Promise<Response>}
 */
export async function perform(call, credentials) {
  for (let attempt = 1; ; attempt++) {
    const {url, headers} = signed(call, credentials);
    const began = Date.now();
    const response = await fetch(url, {
      method: call.method ?? 'GET',
      headers,
      body: call.body,
      signal: call.signal,
      // With no-store, browsers add Cache-Control: no-cache, which S3 would store with a new object. They
      // never answer a PUT or POST from their cache.
      cache: call.method === 'PUT' || call.method === 'POST' ? 'force-cache' : 'no-store',
      credentials: 'omit',
    }).catch((failure) => {
      throw failure.name === 'AbortError' ? failure : unreachable();
    });
    if (response.ok) {
      return response;
    }
    const error = refusal(response.status, response.headers, await response.text());
    const waited = Date.now() - began > WAITED_MILLIS;
    if (attempt > 3 || !(await mayRepeat(error, response, attempt, waited))) {
      throw error;
    }
  }
}

/**
 * Whether the same call can succeed now: after the clock was set, or the node had a moment.
 *
 * @param {ServiceError} error
 * @param {Response} response
 * @param {number} attempt
 * @param {boolean} waited whether the answer took long
 */
async function mayRepeat(error, response, attempt, waited) {
  const date = Date.parse(response.headers.get('date') ?? '');
  if (/^(RequestTimeTooSkewed|SignatureDoesNotMatch|InvalidSignatureException)$/.test(error.code)) {
    const offset = date - Date.now();
    const skewed = Math.abs(offset - clockOffsetMillis) > 60_000;
    clockOffsetMillis = skewed ? offset : clockOffsetMillis;
    return skewed;
  }
  if (!waited && (response.status === 503 || error.code === 'ThrottlingException')) {
    await new Promise((resolve) => setTimeout(resolve, 200 * 2 ** attempt));
    return true;
  }
  return false;
}

export function unreachable() {
  return new ServiceError('NoAnswer', 'The node does not respond.', 0, '');
}

/**
 * Reads an error: XML of S3, IAM and STS, JSON of KMS and the admin API. HEAD has none.
 *
 * @param {number} status
 * @param {{get: (name: string) => string | null}} headers
 * @param {string} body
 */
export function refusal(status, headers, body) {
  const requestId = headers.get('x-amz-request-id') ?? headers.get('x-amzn-requestid') ?? '';
  if (body.startsWith('{')) {
    const parsed = JSON.parse(body);
    const code = String(parsed.__type ?? parsed.code ?? '').replace(/^.*#/, '');
    return new ServiceError(code, parsed.message ?? parsed.Message ?? '', status, requestId);
  }
  if (body.startsWith('<')) {
    const root = parseXml(body);
    const error = root.localName === 'Error' ? root : root.getElementsByTagName('Error')[0];
    return new ServiceError(text(error, 'Code'), text(error, 'Message'), status, requestId);
  }
  const code = status === 404 ? 'NotFound' : status === 403 ? 'AccessDenied' : `HTTP ${status}`;
  return new ServiceError(code, body || 'The node refused the request.', status, requestId);
}
