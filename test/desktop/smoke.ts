/**
 * The smoke test of the installed VSIX. It runs in the extension host: `run.ts` starts it on the desktop, and
 * `test/e2e/smoke.test.ts` in the browser workbench. It imports nothing from `src`, and must work on Linux,
 * Windows and macOS.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type ConnectionOptions, connect } from 'node:tls';
import * as vscode from 'vscode';
import manifest from '../../package.json' with { type: 'json' };
import { withDeadline } from '../conformance/deadline.ts';
import { eventually } from '../conformance/support.ts';

const timeoutMs = 60_000;
const extensionId = `${manifest.publisher}.${manifest.name}`;
const topic = 'ecommerce.order.event.created.v1';
const host = '127.0.0.1';

/** VS Code calls this function. The test fails if it rejects. */
export async function run(): Promise<void> {
  await startCluster();
  for (const check of [checkMessage, checkLinter, checkLauncher, checkDisk, checkTls, checkDashboard]) {
    try {
      await check();
    } catch (cause) {
      throw new Error(`${check.name} failed: ${cause}`, { cause });
    }
  }
  await executeCommand('eddy.cluster.stop');
}

export async function startCluster(): Promise<void> {
  const extension = vscode.extensions.getExtension(extensionId);
  assert.ok(extension, 'Eddy is not installed');
  await extension.activate();
  await executeCommand('eddy.cluster.start');
}

async function checkMessage(): Promise<void> {
  await consume(await publish());
}

/** Unlike a .kafka file, source code needs the linter's worker and a WebAssembly grammar. */
async function checkLinter(): Promise<void> {
  const source = "import 'kafkajs';\nproducer.send({ topic: 'orderCreated', messages: [] });\n";
  const script = await createFile('send.js', source);
  await vscode.window.showTextDocument(script);
  const findDiagnostic = () =>
    vscode.languages
      .getDiagnostics(script)
      .find(({ message }) => message.includes('"orderCreated" is missing'));
  await eventually('the naming diagnostic', findDiagnostic, timeoutMs);
}

/** On the desktop, the launcher runs Electron as Node.js. */
async function checkLauncher(): Promise<void> {
  const value = randomUUID();
  await createFile('message.txt', value);
  // Another installation of Eddy would have priority, and the launcher prefers Node.js on Windows.
  const hiddenPrograms = ['eddy', 'eddy.cmd', 'node.exe'];
  const folders = (process.env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => !hiddenPrograms.some((name) => existsSync(join(folder, name))));
  // Without the address, a fault could send the message to the developer's own cluster on port 9092.
  const command = `eddy publish ${topic} message.txt --bootstrap-servers ${host}:${getPort()}`;
  const exitCode = await runTask(command, { PATH: folders.join(delimiter) });
  assert.equal(exitCode, 0, `"${command}" exited with ${exitCode}`);
  await consume(value);
}

async function checkDisk(): Promise<void> {
  const value = await publish();
  await executeCommand('eddy.cluster.stop');
  await assert.rejects(probeTls(), { code: 'ECONNREFUSED' }, 'the cluster has not stopped');
  const segments = readProfileFiles(`User/workspaceStorage/*/${extensionId}/cluster/**/*.log`);
  assert.ok(segments.includes(value), 'no segment file contains the message');
  await executeCommand('eddy.cluster.start');
  await consume(value);
}

/** Electron has BoringSSL instead of OpenSSL. Eddy creates the certificates, and runs both ends. */
async function checkTls(): Promise<void> {
  await restartWith({ securityProtocol: 'SSL', clientCertificates: true });
  const certificates = `User/globalStorage/${extensionId}/certificates`;
  const ca = readProfileFiles(`${certificates}/ca.pem`);
  const client = readProfileFiles(`${certificates}/clients/app.pem`);
  assert.ok(ca !== '' && client !== '', 'Eddy has not created the certificates');
  // The message alone would also arrive if Eddy ignored the settings.
  await probeTls({ ca, cert: client, key: client });
  await checkMessage();
}

/** The desktop serves the files of a webview through its own protocol. */
async function checkDashboard(): Promise<void> {
  const hasRendered = async () => (await executeCommand('eddy.panel.open')) === true;
  await eventually("the page's report", hasRendered, timeoutMs);
}

/** Returns the unique value of the new message. */
export async function publish(value: string = randomUUID()): Promise<string> {
  await runBlock(`PRODUCER smoke\ntopic: ${topic}\n${value}\n`);
  return value;
}

export async function consume(value: string): Promise<void> {
  await runBlock(`CONSUMER ${randomUUID()}\ntopic: ${topic}\nfrom: earliest\n`);
  const { scheme } = getFolder().uri;
  const findOutput = () =>
    vscode.workspace.textDocuments.find(
      (document) => document.uri.scheme !== scheme && document.getText().includes(value),
    );
  await eventually("the message in the consumer's output", findOutput, timeoutMs);
}

async function runBlock(text: string): Promise<void> {
  await vscode.window.showTextDocument(await createFile(`${randomUUID()}.kafka`, text));
  await executeCommand('eddy.kafkaFile.runBlock');
}

/** The stop also ends all consumers. */
async function restartWith(settings: Readonly<Record<string, unknown>>): Promise<void> {
  await executeCommand('eddy.cluster.stop');
  const section = vscode.workspace.getConfiguration('eddy.cluster');
  for (const [name, value] of Object.entries(settings))
    await section.update(name, value, vscode.ConfigurationTarget.Workspace);
  await executeCommand('eddy.cluster.start');
}

/** Runs the command in the system's default shell, and returns its exit code. */
async function runTask(command: string, env: Record<string, string>): Promise<number | undefined> {
  const execution = new vscode.ShellExecution(command, { env });
  const task = new vscode.Task({ type: 'shell' }, getFolder(), 'smoke', 'smoke', execution, []);
  const end = new Promise<vscode.TaskProcessEndEvent>((resolve) => vscode.tasks.onDidEndTaskProcess(resolve));
  const [event] = await withDeadline(command, Promise.all([end, vscode.tasks.executeTask(task)]), timeoutMs);
  return event.exitCode;
}

/** Completes a TLS handshake with the first broker, and closes the connection. */
async function probeTls(options?: ConnectionOptions): Promise<void> {
  const socket = connect({ ...options, host, port: getPort() });
  try {
    await withDeadline('the TLS handshake', once(socket, 'secureConnect'), timeoutMs);
  } finally {
    socket.destroy();
  }
}

/** Without a deadline, a command that prompts would block the test. */
async function executeCommand(command: string): Promise<unknown> {
  return await withDeadline(command, Promise.resolve(vscode.commands.executeCommand(command)), timeoutMs);
}

async function createFile(name: string, text: string): Promise<vscode.Uri> {
  const uri = vscode.Uri.joinPath(getFolder().uri, name);
  await vscode.workspace.fs.writeFile(uri, Buffer.from(text));
  return uri;
}

/** Returns the joined text of the matching files in VS Code's user data, which is next to the workspace. */
function readProfileFiles(pattern: string): string {
  const cwd = join(getFolder().uri.fsPath, '..', 'user-data');
  return globSync(pattern, { cwd })
    .map((path) => readFileSync(join(cwd, path), 'utf8'))
    .join('');
}

function getFolder(): vscode.WorkspaceFolder {
  const folder = vscode.workspace.workspaceFolders?.[0];
  assert.ok(folder, 'no folder is open');
  return folder;
}

function getPort(): number {
  return Number(vscode.workspace.getConfiguration('eddy.cluster').get('port'));
}
