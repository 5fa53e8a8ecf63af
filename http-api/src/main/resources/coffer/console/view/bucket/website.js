/** The static website of a bucket. */

import {html, nothing} from 'lit';
import {NAMESPACE} from '../../api/s3.js';
import {all, first, parseXml, text, xml} from '../../api/xml.js';
import {factList, fieldsOf, verbatim} from '../../ui/fields.js';
import {counted} from '../../ui/format.js';

/**
 * @typedef {object} Website
 * @property {string} type `site`, `redirect` or empty
 * @property {string} index
 * @property {string} error
 * @property {string} host
 * @property {string} protocol
 * @property {number} rules how many routing rules it has, which only the text shows
 */

/** @param {string} stored @returns {Website} */
function read(stored) {
  const root = stored ? parseXml(stored) : undefined;
  const redirect = first(root, 'RedirectAllRequestsTo');
  return {
    type: redirect ? 'redirect' : root ? 'site' : '',
    index: text(root, 'IndexDocument/Suffix') || 'index.html',
    error: text(root, 'ErrorDocument/Key'),
    host: text(redirect, 'HostName'),
    protocol: text(redirect, 'Protocol'),
    rules: all(first(root, 'RoutingRules'), 'RoutingRule').length,
  };
}

/** @param {Website} website */
function write({type, index, error, host, protocol}) {
  const content =
    type === 'site'
      ? {IndexDocument: {Suffix: index}, ErrorDocument: error ? {Key: error} : undefined}
      : {RedirectAllRequestsTo: {HostName: host.trim(), Protocol: protocol || undefined}};
  return type && xml(`WebsiteConfiguration ${NAMESPACE}`, content);
}

/** Only `localhost` is known to be one of the node's domains. @param {string} bucket */
function endpoint(bucket) {
  const {protocol, hostname, port} = location;
  const local = ['localhost', '127.0.0.1'].includes(hostname);
  const host = `${bucket}.s3-website.${document.documentElement.dataset.region}.${local ? 'localhost' : 'DOMAIN'}`;
  const url = `${protocol}//${host}${port && `:${port}`}/`;
  return local
    ? html`<a class="verbatim" href=${url} target="_blank" rel="noreferrer">${url}</a>`
    : html`${verbatim(url)} <span class="faint">where DOMAIN is one of the node’s domains</span>`;
}

/** @param {Website} website @param {() => void} refresh */
function form(website, refresh) {
  const {radios, input, select} = fieldsOf(website, refresh);
  return html`${radios('type', 'Hosting', [
    ['', 'Disabled'],
    ['site', 'Host a website', 'Routing rules can be added as XML.'],
    ['redirect', 'Redirect all requests to another host'],
  ])}
  ${website.type === 'site'
    ? html`<div class="columns">
        ${input('index', 'Index document', {required: true})} ${input('error', 'Error document', {placeholder: 'Optional'})}
      </div>`
    : nothing}
  ${website.type === 'redirect'
    ? html`<div class="columns">
        ${input('host', 'Host name', {required: true, placeholder: 'www.example.org'})}
        ${select('protocol', 'Protocol', [['', 'Same as the request'], ['https', 'https'], ['http', 'http']])}
      </div>`
    : nothing}`;
}

/** @param {string} bucket @returns {import('./config.js').Kind} */
export function websiteKind(bucket) {
  return {
    title: 'Static website',
    query: 'website',
    about: 'Serves objects as web pages. It grants no access by itself: visitors see only objects that are public.',
    read,
    write,
    form,
    summary: (/** @type {Website} */ {type, index, error, host, protocol, rules}) =>
      type
        ? factList([
            ['Address', endpoint(bucket)],
            ['Redirects to', verbatim(protocol ? `${protocol}://${host}` : host)],
            ['Index document', type === 'site' && verbatim(index)],
            ['Error document', verbatim(error)],
            ['Routing', rules > 0 && counted(rules, 'rule')],
          ])
        : html`<p>Disabled</p>`,
  };
}
