/**
 * Tests a remote cluster with TLS and SASL: connection errors, read-only mode, importing a configuration, and
 * attaching to a cluster. The tests depend on each other.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { findFreePortRange } from '../../scripts/codeServer.ts';
import { waitForPublish } from '../browser/controls.ts';
import { waitForEqual } from '../browser/reach.ts';
import { eventually } from '../conformance/support.ts';
import { fixture } from '../unit/services/savedClusters/keyStore/support.ts';
import {
  captureTestEnd,
  dashboardFrame,
  fillInputBox,
  openEddy,
  openWorkbench,
  pickItem,
  readStoredState,
  repeatUntil,
  runCommand,
  runContextMenuItem,
  runSubmenuItem,
  runViewMenuItem,
  screenshotDir,
  startEmptyButton,
  type Workbench,
} from './workbench.ts';

const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.cjs');
const topic = 'ecommerce.payment.event.settled.v1';
/** A unique string, so that a search of the files finds only real leaks. */
const password = 'Zebra-umbrella-4711';
const misspeltTopic = topic.replace('settled', 'setlted');
const blocks = `PRODUCER\ntopic: ${misspeltTopic}\n{}\n\n###\n\nCONSUMER billing\ntopic: ${topic}\n`;

describe('remote cluster', function () {
  this.timeout(300_000);
  this.bail(true);
  let certificates: string;
  let workbench: Workbench | undefined;
  let page: Page;
  let port: number;
  let server: string;
  const children: ChildProcess[] = [];

  before('start a broker with TLS and SASL, and open a workspace', async function () {
    this.timeout(600_000);
    certificates = mkdtempSync(join(tmpdir(), 'eddy-e2e-tls-'));
    for (const name of ['broker', 'other']) createCertificate(name);
    const tls = ['--tls', `${join(certificates, 'broker.pem')},${join(certificates, 'broker.key')}`];
    const sasl = ['--sasl', 'scram-sha-256', '--user', `me:${password}`];
    server = await startBroker('0', ...tls, ...sasl);
    port = await findFreePortRange(3);
    workbench = await openWorkbench(
      { 'eddy.cluster.port': port, 'eddy.cluster.brokers': 1 },
      'remote.kafka',
      { files: { 'remote.kafka': blocks } },
    );
    page = workbench.page;
    await openEddy(page);
    await startEmptyButton(page).waitFor({ timeout: 60_000 });
  });

  after('close the workbench and stop the brokers', async () => {
    await workbench?.close();
    for (const child of children) child.kill('SIGKILL');
    rmSync(certificates, { recursive: true, force: true });
  });

  afterEach(async function takeScreenshot() {
    await captureTestEnd(workbench, this.currentTest);
  });

  it('reports a certificate that the selected CA did not sign', async () => {
    await runCommand(page, 'Eddy: Connect to Kafka Cluster');
    await pickItem(page, 'Connect to Kafka Cluster', 'Enter Settings Manually');
    await completeWizard('not the password', 'other.pem');
    await waitForConnectionError(/The certificate is not signed by a trusted CA/);
  });

  it('reports a wrong password', async () => {
    await page.getByRole('button', { name: 'Edit Settings' }).click();
    await completeWizard('not the password', 'broker.pem');
    await waitForConnectionError(/Authentication failed: .*Check the user name and password/s);
  });

  it('opens a failed login at the password, and shows the topics when that is correct', async () => {
    await page.getByRole('button', { name: 'Edit Settings' }).click();
    await fillInputBox(page, 'Password', 'still not the password');
    await page.getByRole('button', { name: 'Save Anyway' }).click();
    await page
      .getByRole('treeitem', { name: /^The login failed/ })
      .first()
      .waitFor();
    await runContextMenuItem(page, 'staging', 'Test Connection');
    await page.locator('.notification-toast').getByRole('button', { name: 'Edit Cluster…' }).click();
    await fillInputBox(page, 'Password', 'wrong again');
    await page
      .getByRole('dialog', { name: 'Cannot connect to staging.' })
      .getByRole('button', { name: 'Cancel' })
      .click();
    await page.getByRole('treeitem', { name: /^The login failed.*select to edit/ }).click();
    await fillInputBox(page, 'Password', password);
    await page.getByRole('treeitem', { name: topic }).waitFor();
    await page.getByRole('treeitem', { name: /^staging/ }).waitFor();
  });

  // @checks eddy.explorer.editFocus
  it('narrows the tree to the patterns of the focus', async () => {
    await runViewMenuItem(page, 'Edit Focus');
    await fillInputBox(page, 'Add topics and groups', 'ecommerce.payment.*');
    await page.getByRole('treeitem', { name: /^Topics · 1 of 1 in focus/ }).waitFor();
  });

  it('warns a script that creates a topic or moves a group with --yes, and continues', () => {
    const [config, file] = [join(certificates, 'client.properties'), join(certificates, 'script.kafka')];
    writeFileSync(
      config,
      clientProperties(server, join(certificates, 'broker.pem')).replace(/\$\{\w+\}/, password),
    );
    const step = [
      `PRODUCER\ntopic: ${topic}\n{}`,
      `CONSUMER\ntopic: ${topic}\n-- @group: billing\n-- @expect: offset >= 0`,
    ];
    writeFileSync(file, [...step, ...step, 'PRODUCER\ntopic: audit\n{}'].join('\n\n###\n\n'));
    // A group that only expectations use gets no warning, so another client commits first.
    const reset = ['group', 'reset', 'billing', '--topic', topic, '--to', 'latest', '--yes'];
    execFileSync(process.execPath, [cli, ...reset, '--config', config], { timeout: 50_000 });
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [cli, 'run', file, '--config', config, '--yes'],
      {
        encoding: 'utf8',
        timeout: 50_000,
      },
    );
    assert.equal(status, 0, stdout + stderr);
    assert.equal(stderr.match(/The group "billing" already has offsets/g)?.length, 2, stderr);
    assert.match(stderr, /The topic "audit" does not exist/);
  });

  it('prompts before a block creates a topic or joins an existing group', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    for (const [lens, question, detail] of [
      ['Publish to staging', `Create topic ${misspeltTopic} on staging?`, `Did you mean "${topic}"?`],
      ['Start consumer on staging', 'Read as group billing on staging?', 'already has offsets'],
    ] as const) {
      await page.locator('.codelens-decoration a', { hasText: lens }).click();
      const prompt = page.getByRole('dialog', { name: question });
      await prompt.getByText(detail).waitFor();
      await page.screenshot({ path: join(screenshotDir, `${lens}.png`) });
      await prompt.getByRole('button', { name: 'Cancel' }).click();
    }
  });

  it('names the cluster on the Publish button', async () => {
    await runContextMenuItem(page, topic, 'Publish Test Message');
    const dashboard = dashboardFrame(page);
    await dashboard.getByRole('button', { name: 'Publish to staging' }).click();
    await waitForPublish(dashboard);
  });

  // @checks eddy.cluster.edit
  it('marks a read-only cluster and rejects changes to it', async () => {
    await runContextMenuItem(page, 'staging', 'Edit Cluster…');
    const title = 'Edit Cluster staging';
    await page.locator('.quick-input-title', { hasText: title }).waitFor();
    // The wizard is prefilled, so press Enter until the last step.
    const last = page.locator('.quick-input-list .monaco-list-row', { hasText: 'Read-only' });
    for (const step of Array.from({ length: 10 }, (_, index) => index + 1)) {
      await page.locator('.quick-input-title', { hasText: `(${step}/11)` }).waitFor();
      if (step === 6) await page.screenshot({ path: join(screenshotDir, 'stored-password.png') });
      await page.locator('.quick-input-widget input[type="text"]').press('Enter');
    }
    await last.click();
    await page.getByRole('treeitem', { name: /^staging.*read-only/ }).waitFor();
    await page.locator('.statusbar-item:has(.codicon-lock)', { hasText: 'staging' }).waitFor();
    const readOnlyErrors = page.locator('.notification-list-item', { hasText: 'staging is read-only.' });
    // The Command Palette does not list commands that write.
    await runSubmenuItem(page, topic, 'More', 'Add Partitions');
    await readOnlyErrors.first().waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
    await readOnlyErrors.first().waitFor({ state: 'detached' });
    await runContextMenuItem(page, topic, 'Delete Topic');
    await readOnlyErrors.first().waitFor();
    assert.equal(await page.locator('.quick-input-widget:visible').count(), 0);
    await page.getByRole('treeitem', { name: topic }).waitFor();
    await runCommand(page, 'Notifications: Clear All Notifications');
  });

  // @checks eddy.cluster.import
  it('imports client.properties without changing the file', async () => {
    const file = join(workbench?.workspace ?? '', 'client.properties');
    const text = clientProperties(server, join(certificates, 'broker.pem'));
    writeFileSync(file, text);
    await runViewMenuItem(page, 'Import Cluster from File');
    await pickItem(page, 'Import Cluster', 'client.properties');
    await fillInputBox(page, 'sasl.jaas.config uses STAGING_PASSWORD', password);
    const prompt = page.getByRole('dialog', { name: 'Check these settings of client.properties.' });
    await prompt.getByText('Not imported: ssl.provider').waitFor();
    await page.screenshot({ path: join(screenshotDir, 'import-notes.png') });
    await prompt.getByRole('button', { name: 'Continue' }).click();
    await fillInputBox(page, 'Display name of the cluster', 'imported');
    await pickItem(page, 'Access mode', 'Read and write');
    await page.getByRole('treeitem', { name: /^imported/ }).waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
    assert.equal(readFileSync(file, 'utf8'), text);
  });

  // @checks eddy.cluster.add
  it('connects with a trust store and a key store from the file pickers', async () => {
    const pem = fixture('broker.pem');
    const address = await startBroker('0', '--tls', `${pem},${pem}`, '--tls-client-ca', fixture('root.pem'));
    await runCommand(page, 'Eddy: Connect to Kafka Cluster');
    await pickItem(page, 'Connect to Kafka Cluster', 'Enter Settings Manually');
    await fillInputBox(page, 'Bootstrap servers', address);
    await fillInputBox(page, 'Display name of the cluster', 'mutual');
    await pickItem(page, 'Security protocol (security.protocol)', 'optionally with a client certificate');
    await pickItem(page, 'Certificate authority (CA) to trust', 'Select file…');
    await chooseFile('Select Certificate or Key File', fixture('trust-pkcs12.jks'));
    await fillInputBox(page, 'Trust store password', 'changeit');
    await pickItem(page, 'Expected name in the broker certificate', 'Broker address');
    await pickItem(page, 'Client certificate, if the brokers require one', 'Select file…');
    await chooseFile('Select Certificate or Key File', fixture('ec-key-password.jks'));
    await fillInputBox(page, 'Key store password', 'changeit');
    await fillInputBox(page, 'Key password', 'keysecret');
    await fillInputBox(page, 'Schema registry URL', '');
    await pickItem(page, 'Access mode', 'Read and write');
    await page.getByRole('treeitem', { name: /^mutual/ }).waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
  });

  it('stores the password neither in files nor in the workbench state', async () => {
    const root = workbench?.root ?? '';
    const files = readdirSync(root, { recursive: true, withFileTypes: true }).filter((entry) =>
      entry.isFile(),
    );
    assert.ok(files.some(({ name }) => name === 'settings.json'));
    for (const { name, parentPath } of files) {
      assert.ok(!readFileSync(join(parentPath, name)).includes(password), join(parentPath, name));
    }
    // The workbench stores the profiles, without their secrets, after a delay.
    const storedState = await eventually('the stored profiles', async () => {
      const state = await readStoredState(page);
      return /eddy\.clusters.*staging.*imported/s.test(state) ? state : undefined;
    });
    assert.ok(!storedState.includes(password));
  });

  it('attaches to a cluster on the configured port and reports when it stops', async () => {
    await startBroker(String(port));
    const owner = children.at(-1);
    // A remote cluster is still selected.
    await runCommand(page, 'Eddy: Start Cluster');
    await page.getByRole('treeitem', { name: /^Attached cluster/ }).waitFor();
    await page.getByRole('treeitem', { name: topic }).waitFor();
    await dashboardFrame(page).getByRole('button', { name: 'Publish', exact: true }).waitFor();
    await waitForEqual(() => dashboardFrame(page).getByRole('list', { name: 'Publish history' }).count(), 0);
    owner?.kill('SIGKILL');
    const stoppedRow = page.getByRole('treeitem', { name: /The attached cluster stopped/ });
    await stoppedRow.waitFor();
    await page.screenshot({ path: join(screenshotDir, 'gone.png') });
    await stoppedRow.click();
    await page.getByRole('treeitem', { name: /^Embedded cluster/ }).waitFor();
    await page.getByRole('treeitem', { name: /^Brokers/ }).waitFor();
    assert.equal(await page.getByRole('treeitem', { name: topic }).count(), 0);
  });

  it('prompts before attaching to a cluster on another machine', async () => {
    await runCommand(page, 'Eddy: Stop Cluster');
    await page.getByRole('treeitem', { name: /^Embedded cluster.*not started/ }).waitFor();
    const machineStub = join(certificates, 'elsewhere.cjs');
    const helper = JSON.stringify(join(import.meta.dirname, '../integration/imitateOtherMachine.ts'));
    writeFileSync(machineStub, `require(${helper}).imitateOtherMachine('dev-box');\n`);
    await startBrokerWithNodeArgs(['--require', machineStub], String(port));
    await runCommand(page, 'Eddy: Start Cluster');
    const prompt = page.locator('.notification-toast', { hasText: 'Eddy on another machine, dev-box' });
    await prompt.waitFor();
    await page.screenshot({ path: join(screenshotDir, 'another-machine.png') });
    assert.equal(await page.getByRole('treeitem', { name: /^Attached cluster/ }).count(), 0);
    await prompt.getByRole('button', { name: 'Attach to Cluster' }).click();
    await page.getByRole('treeitem', { name: /^Attached cluster.*dev-box/ }).waitFor();
  });

  /** Completes every step of the wizard for a cluster with TLS and SASL, replacing any prefilled values. */
  async function completeWizard(enteredPassword: string, caFile: string): Promise<void> {
    await fillInputBox(page, 'Bootstrap servers', server);
    await fillInputBox(page, 'Display name of the cluster', 'staging');
    await pickItem(page, 'Security protocol (security.protocol)', 'SASL_SSL');
    await pickItem(page, 'Authentication mechanism (sasl.mechanism)', 'SCRAM-SHA-256');
    await fillInputBox(page, 'User name', 'me');
    await fillInputBox(page, 'Password', enteredPassword);
    await pickItem(page, 'Certificate authority (CA) to trust', 'Select file…');
    await chooseFile('Select Certificate or Key File', join(certificates, caFile));
    await pickItem(page, 'Expected name in the broker certificate', 'Broker address');
    await pickItem(page, 'Client certificate, if the brokers require one', 'None');
    await fillInputBox(page, 'Schema registry URL', '');
    await pickItem(page, 'Access mode', 'Read and write');
  }

  /** Types the path into the workbench's simple file dialog. */
  async function chooseFile(title: string, path: string): Promise<void> {
    const heading = page.locator('.quick-input-title', { hasText: title });
    const input = page.locator('.quick-input-widget input[type="text"]');
    await heading.waitFor();
    // The dialog overwrites its input until it has read the folder.
    await repeatUntil(
      page,
      async () => {
        if (!(await heading.isVisible())) return;
        await input.fill(path, { timeout: 1_000 });
        await input.press('Enter', { timeout: 1_000 });
      },
      // Wait long enough, because a late retry would type into the next step.
      () => heading.waitFor({ state: 'hidden', timeout: 5_000 }),
    );
  }

  async function waitForConnectionError(pattern: RegExp): Promise<void> {
    const dialog = page.getByRole('dialog', { name: 'Cannot connect to staging.' });
    await dialog.getByText(pattern).waitFor();
  }

  function createCertificate(name: string): void {
    const files = ['-keyout', join(certificates, `${name}.key`), '-out', join(certificates, `${name}.pem`)];
    const names = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1'];
    const request = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '1'];
    execFileSync('openssl', [...request, ...files, ...names], { stdio: 'ignore' });
  }

  /** Starts a broker and returns its address. */
  const startBroker = (brokerPort: string, ...security: readonly string[]): Promise<string> =>
    startBrokerWithNodeArgs([], brokerPort, ...security);

  async function startBrokerWithNodeArgs(
    nodeArgs: readonly string[],
    brokerPort: string,
    ...security: readonly string[]
  ): Promise<string> {
    const args = [
      cli,
      'broker',
      '--brokers',
      '1',
      '--port',
      brokerPort,
      '--topic',
      `${topic}:2`,
      ...security,
    ];
    const child = spawn(process.execPath, [...nodeArgs, ...args], { stdio: ['pipe', 'pipe', 'pipe'] });
    children.push(child);
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      stderr += chunk;
    });
    return await new Promise((resolve, reject) => {
      child.once('exit', (code) => reject(new Error(`the broker ended with ${code}: ${stderr}`)));
      createInterface({ input: child.stdout }).on('line', (line) => {
        if (line.startsWith('ready ')) resolve(line.slice('ready '.length));
      });
    });
  }
});

function clientProperties(server: string, caFile: string): string {
  const module = 'org.apache.kafka.common.security.scram.ScramLoginModule';
  return `bootstrap.servers=${server}
security.protocol=SASL_SSL
sasl.mechanism=SCRAM-SHA-256
sasl.jaas.config=${module} required \\
  username="me" password="\${STAGING_PASSWORD}";
ssl.truststore.type=PEM
ssl.truststore.location=${caFile}
ssl.keystore.location=${fixture('rsa.jks').replaceAll('\\', '/')}
ssl.keystore.password=changeit
ssl.provider=SunJSSE
acks=all
`;
}
