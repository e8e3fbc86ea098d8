/** Runs a test in a VS Code debug session, with a `RunDebugAdapter` as the debug adapter. */
import { posix } from 'node:path';
import * as vscode from 'vscode';
import type { RunAction } from '../../services/run/actions.ts';
import { type DebugRequest, RunDebugAdapter } from '../../services/run/runDebugAdapter.ts';

const debugType = 'eddy';

export class Debugging implements vscode.Disposable {
  readonly #registration: vscode.Disposable;
  /** The adapter of the session that is being started. */
  #adapter: vscode.DebugAdapter | undefined;

  /** @param debugFile Called if VS Code starts the session, through F5 or Restart. */
  constructor(debugFile: () => void) {
    this.#registration = vscode.Disposable.from(
      vscode.debug.registerDebugConfigurationProvider(debugType, {
        resolveDebugConfiguration: (_folder, configuration) => {
          if (this.#adapter !== undefined) return configuration;
          debugFile();
          return undefined;
        },
      }),
      vscode.debug.registerDebugAdapterDescriptorFactory(debugType, {
        createDebugAdapterDescriptor: () =>
          this.#adapter && new vscode.DebugAdapterInlineImplementation(this.#adapter),
      }),
    );
  }

  /** Returns undefined if VS Code did not start the session. VS Code shows the reason. */
  async start(
    uri: vscode.Uri,
    actions: readonly RunAction[],
    testRun: vscode.TestRun,
    cancel: () => void,
  ): Promise<RunDebugAdapter | undefined> {
    const messageEmitter = new vscode.EventEmitter<vscode.DebugProtocolMessage>();
    const source = {
      name: posix.basename(uri.path),
      path: uri.scheme === 'file' ? uri.fsPath : uri.toString(),
    };
    const debugAdapter = new RunDebugAdapter({
      source,
      actions,
      l10n: vscode.l10n,
      send: (message) => messageEmitter.fire(message),
      cancel,
    });
    this.#adapter = {
      onDidSendMessage: messageEmitter.event,
      handleMessage: (message) => debugAdapter.handle(message as DebugRequest),
      dispose: () => messageEmitter.dispose(),
    };
    try {
      const configuration = { type: debugType, request: 'launch', name: source.name };
      if (!(await vscode.debug.startDebugging(undefined, configuration, { testRun }))) return undefined;
    } finally {
      this.#adapter = undefined;
    }
    await debugAdapter.configured;
    // VS Code opens the Variables view automatically only at a breakpoint.
    void vscode.commands.executeCommand('workbench.debug.action.focusVariablesView');
    return debugAdapter;
  }

  dispose(): void {
    this.#registration.dispose();
  }
}
