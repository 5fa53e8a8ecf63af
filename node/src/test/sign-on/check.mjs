// What people do in deploy/bin/check-sign-on, which starts the servers and names them in the environment.

import assert from 'node:assert/strict';
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync, writeFileSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {chromium} from 'playwright-core';

const {COFFER_URL, ISSUER, HOME, BASE_DN} = process.env;
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('AWS_'))),
  AWS_CONFIG_FILE: `${HOME}/aws-config`,
  AWS_EC2_METADATA_DISABLED: 'true',
};
const ROOT = {
  AWS_ENDPOINT_URL: COFFER_URL,
  AWS_DEFAULT_REGION: 'us-east-1',
  AWS_ACCESS_KEY_ID: env.ROOT_ACCESS_KEY_ID,
  AWS_SECRET_ACCESS_KEY: env.ROOT_SECRET_ACCESS_KEY,
};
const browser = await chromium.launch({executablePath: env.CHROMIUM});
let page;

/** Runs a command, and returns all that it has printed. */
function run([program, ...words], {more = {}, fails = false} = {}) {
  return new Promise((resolve, reject) =>
    execFile(program, words, {env: {...env, ...more}}, (error, out, err) =>
      Boolean(error) === fails ? resolve(out + err) : reject(new Error(`${program} ${words.join(' ')}: ${out}${err}`)),
    ),
  );
}

const aws = (words, options) => run(['aws', '--profile', 'coffer', ...words.split(' ')], options);
const button = (name) => page.getByRole('button', {name, exact: true});
const picture = (name) => page.screenshot({path: fileURLToPath(new URL(`${name}.png`, import.meta.url))});

/** Runs a step in a browser that the provider does not know yet. */
async function step(name, body) {
  page = await browser.newPage();
  page.setDefaultTimeout(45_000);
  try {
    await body();
    console.log(`ok: ${name}`);
  } catch (error) {
    console.log(`FAILED: ${name}\n${error.stack}`);
    await picture(`failed-${name.replace(/\W+/g, '-')}`);
    process.exitCode = 1;
  }
  await page.close();
}

async function authenticate(person) {
  await page.locator('#username').fill(person);
  await page.locator('#password').fill(`password-of-${person}`);
  await page.locator('#kc-login').click();
}

async function openConsole(person) {
  await page.goto(`${COFFER_URL}/-/console/`);
  await button('Sign in with Keycloak').click();
  await authenticate(person);
}

/** Runs coffer login, follows the URL that it prints, and saves the profile that it suggests. */
async function login(options, inBrowser) {
  const child = spawn('coffer', ['login', '--endpoint', COFFER_URL, ...options], {env, stdio: ['ignore', 'pipe', 'inherit']});
  const ended = once(child, 'close');
  let printed = '';
  const url = new Promise((resolve, reject) => {
    child.stdout.on('data', (data) => {
      printed += data;
      printed.match(/(?<=^ {2})http\S+(?=\n)/gm)?.forEach(resolve);
    });
    ended.then(() => reject(new Error(`no URL in: ${printed}`)));
  });
  try {
    await page.goto(await url);
    await inBrowser();
    assert.equal((await ended)[0], 0, printed);
  } finally {
    child.kill();
  }
  writeFileSync(env.AWS_CONFIG_FILE, printed.slice(printed.indexOf('[profile')));
}

async function createRole() {
  const host = ISSUER.replace('http://', '');
  const Statement = {
    Effect: 'Allow',
    Action: 'sts:AssumeRoleWithWebIdentity',
    Principal: {Federated: `arn:aws:iam::000000000000:oidc-provider/${host}`},
    Condition: {'ForAnyValue:StringEquals': {[`${host}:groups`]: 'auditors'}},
  };
  const iam = (...words) => run(['aws', 'iam', ...words], {more: ROOT});
  await iam('create-open-id-connect-provider', '--url', ISSUER, '--client-id-list', 'coffer');
  await iam('create-role', '--role-name', 'auditor', '--assume-role-policy-document', JSON.stringify({Statement}));
  await iam('attach-role-policy', '--role-name', 'auditor', '--policy-arn', 'arn:aws:iam::aws:policy/ReadOnlyAccess');
}

async function changeClient(...settings) {
  const found = await run(['kcadm.sh', 'get', 'clients', '-r', 'company', '-q', 'clientId=coffer', '--fields', 'id']);
  const [id] = found.match(/[0-9a-f-]{36}/);
  await run(['kcadm.sh', 'update', `clients/${id}`, '-r', 'company', ...settings.flatMap((one) => ['-s', one])]);
}

async function useConsole() {
  await step('the console signs in by a group of the directory, over a reload, and signs out', async () => {
    await openConsole('alice');
    await button('Create bucket').waitFor();
    await page.reload();
    assert.equal(await page.locator('.who').textContent(), 'alice');
    await page.goto(`${COFFER_URL}/-/console/#/audit`);
    await page.locator('main').getByText('alice').first().waitFor();
    await picture('audit');
    await button('Sign out').click();
    await button('Sign in with Keycloak').click();
    await page.locator('#password').waitFor();
  });
  await step('a person with two roles chooses', async () => {
    await openConsole('bob');
    await button('auditor').waitFor();
    await picture('roles');
    await button('auditor').click();
    await page.locator('.who[title$="assumed-role/auditor/bob"]').waitFor();
  });
  await step('a person without a listed group is refused', async () => {
    await openConsole('carol');
    await page.getByText('carol has no access to this server. Nothing in the claim groups (sales)').waitFor();
    await picture('refused');
  });
}

async function useCommandLine() {
  await step('coffer login serves the AWS CLI, renews without a prompt, and signs out', async () => {
    await login(['--no-browser'], () => authenticate('alice'));
    assert.match(await aws('sts get-caller-identity'), /assumed-role\/CofferSignOn\/alice/);
    await aws('s3 mb s3://of-alice');
    const renew = () => run(['coffer', 'login', '--credential-process', '--profile', 'coffer']);
    const [one, other] = (await Promise.all([renew(), renew()])).map((json) => JSON.parse(json).AccessKeyId);
    assert.notEqual(one, other);
    const file = `${HOME}/.coffer/login/${encodeURIComponent(COFFER_URL)}.json`;
    const saved = JSON.parse(readFileSync(file, 'utf8'));
    await run(['coffer', 'login', '--logout', '--profile', 'coffer']);
    assert.match(await aws('s3 ls', {fails: true}), /not signed in: run coffer login/);
    writeFileSync(file, JSON.stringify({...saved, credentials: {}}));
    assert.match(await aws('s3 ls', {fails: true}), /the sign-in has ended/);
  });
  await step('the device flow signs in, and a removal from the group ends the renewal', async () => {
    await login(['--device', '--role', 'auditor'], async () => {
      await authenticate('bob');
      await page.locator('[name=accept]').click();
    });
    assert.match(await aws('s3 ls'), /of-alice/);
    assert.match(await aws('s3 mb s3://of-bob', {fails: true}), /auditor\/bob is not authorized/);
    const change = `dn: cn=analysts,ou=groups,${BASE_DN}\nchangetype: modify\nreplace: member\nmember: ${env.BIND_DN}\n`;
    writeFileSync(`${HOME}/change.ldif`, change);
    await run(['ldapmodify', '-x', '-H', env.LDAP_URL, '-D', env.BIND_DN, '-w', env.BIND_PASSWORD, '-f', `${HOME}/change.ldif`]);
    const other = ['coffer', 'login', '--credential-process', '--profile', 'coffer', '--role', 'CofferSignOn'];
    assert.match(await run(other, {fails: true}), /bob may not take the role CofferSignOn/);
  });
}

try {
  await createRole();
  await useConsole();
  await step('a wrong client secret is named', async () => {
    await changeClient('publicClient=false', 'secret=another');
    await openConsole('alice');
    await page.getByText('sign-on.client-secret-file').waitFor();
  });
  await changeClient(`secret=${env.CLIENT_SECRET}`);
  await useCommandLine();
} finally {
  await browser.close();
}
