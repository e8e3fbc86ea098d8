/**
 * The extension that `npm start` installs next to Eddy, because VS Code's command line cannot open a view. It
 * opens the side bar, a consumer's code and Flow, and runs the sample's services while the window is open.
 */
const { spawn } = require('node:child_process');
const { cpSync, existsSync } = require('node:fs');
const { join } = require('node:path');
const vscode = require('vscode');

/** A workspace can replace these options in `.vscode/launcher.json`. */
const defaultOptions = {
  services: ['storefront', 'billing', 'shipping', 'mailer'],
  openFile: 'billing/main.js',
  topic: 'shop.order.event.placed.v1',
};
const restartDelayMs = 5_000;
/** KafkaJS can loop forever if it disconnects while the list of brokers changes. */
const maxStopMs = 30_000;
/** Ends a service if the extension host is killed, which closes the service's standard input. */
const exitWithParent = 'data:text/javascript,process.stdin.on("close",()=>process.exit()).resume()';

exports.activate = async ({ subscriptions, storageUri }) => {
  const folder = vscode.workspace.workspaceFolders[0].uri;
  const optionsFile = join(folder.fsPath, '.vscode', 'launcher.json');
  const { services, openFile, topic, workspaceStorage } = existsSync(optionsFile)
    ? require(optionsFile)
    : defaultOptions;
  // Only an extension can find the workspace's storage folder, from which Eddy loads its saved cluster.
  if (workspaceStorage !== undefined)
    cpSync(workspaceStorage, join(storageUri.fsPath, '..'), { recursive: true });
  await vscode.commands.executeCommand('workbench.view.extension.eddy');
  const code = vscode.Uri.joinPath(folder, openFile);
  await vscode.window.showTextDocument(code, { viewColumn: vscode.ViewColumn.One, preview: false });
  await vscode.commands.executeCommand('eddy.cluster.start');
  // The log is never disposed of, because a service still writes to it while it stops.
  const log = vscode.window.createOutputChannel('Eddy Sample');
  subscriptions.push(...services.map((service) => runService(service, log)));
  if (topic !== undefined) await vscode.commands.executeCommand('eddy.topic.reveal', topic);
  await vscode.commands.executeCommand('eddy.panel.open', { view: 'flow' });
};

/** Restarts the service when its code is saved, and when it exits, as it does while the cluster is stopped. */
function runService(service, log) {
  const cwd = join(vscode.workspace.workspaceFolders[0].uri.fsPath, service);
  const env = {
    ...process.env,
    ELECTRON_RUN_AS_NODE: '1',
    KAFKAJS_NO_PARTITIONER_WARNING: '1',
    KAFKA_BOOTSTRAP_SERVERS: `127.0.0.1:${vscode.workspace.getConfiguration('eddy.cluster').get('port')}`,
  };
  let child;
  let timer;
  const start = () => {
    child = spawn(process.execPath, ['--no-warnings', '--import', exitWithParent, 'main.js'], { cwd, env });
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => log.append(`${service}: ${text}`));
    child.on('error', (error) => log.appendLine(`${service} did not start: ${error.message}`));
    child.on('exit', () => {
      timer = setTimeout(start, restartDelayMs);
    });
  };
  const stop = () => {
    clearTimeout(timer);
    const stopped = child.removeAllListeners('exit');
    stopped.kill();
    setTimeout(() => stopped.kill('SIGKILL'), maxStopMs).unref();
  };
  const watcher = vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(cwd, 'main.js'));
  watcher.onDidChange(() => {
    stop();
    start();
  });
  start();
  return vscode.Disposable.from(watcher, { dispose: stop });
}
