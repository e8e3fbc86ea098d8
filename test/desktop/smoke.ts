/**
 * The smoke test of the installed VSIX. It runs in the extension host: `run.ts` starts it on the desktop, and
 * `test/e2e/smoke.test.ts` in the browser workbench.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import * as vscode from 'vscode';
import manifest from '../../package.json' with { type: 'json' };
import { withDeadline } from '../conformance/deadline.ts';
import { eventually } from '../conformance/support.ts';

const timeoutMs = 60_000;
const topic = 'ecommerce.order.event.created.v1';

/** VS Code calls this function. The test fails if it rejects. */
export async function run(): Promise<void> {
  const extension = vscode.extensions.getExtension(`${manifest.publisher}.${manifest.name}`);
  assert.ok(extension, 'Eddy is not installed');
  await extension.activate();
  await executeCommand('eddy.cluster.start');

  const value = randomUUID();
  const producer = await openNewFile('publish.kafka', `PRODUCER smoke\ntopic: ${topic}\n${value}\n`);
  await executeCommand('eddy.kafkaFile.runBlock');

  await openNewFile('read.kafka', `CONSUMER smoke\ntopic: ${topic}\nfrom: earliest\n`);
  await executeCommand('eddy.kafkaFile.runBlock');
  const findOutput = () =>
    vscode.workspace.textDocuments.find(
      (document) => document.uri.scheme !== producer.scheme && document.getText().includes(value),
    );
  await eventually("the message in the consumer's output", findOutput, timeoutMs);

  // Unlike a .kafka file, source code needs the linter's worker and a WebAssembly grammar.
  const source = "import 'kafkajs';\nproducer.send({ topic: 'orderCreated', messages: [] });\n";
  const script = await openNewFile('send.js', source);
  const findDiagnostic = () =>
    vscode.languages
      .getDiagnostics(script)
      .find(({ message }) => message.includes('"orderCreated" is missing'));
  await eventually('the naming diagnostic', findDiagnostic, timeoutMs);

  await executeCommand('eddy.cluster.saveAndStop');
}

/** Without a deadline, a command that prompts would block the test. */
async function executeCommand(command: string): Promise<void> {
  await withDeadline(command, Promise.resolve(vscode.commands.executeCommand(command)), timeoutMs);
}

async function openNewFile(name: string, text: string): Promise<vscode.Uri> {
  const folder = vscode.workspace.workspaceFolders?.[0];
  assert.ok(folder, 'no folder is open');
  const uri = vscode.Uri.joinPath(folder.uri, name);
  await vscode.workspace.fs.writeFile(uri, Buffer.from(text));
  await vscode.window.showTextDocument(uri);
  return uri;
}
