/** Supplies the Flow view with the services of the workspace. */

import * as vscode from 'vscode';
import { pollUntil } from '../../base/retry.ts';
import type { ProjectFlowCode } from '../../dashboard/dashboardInputs.ts';
import type { FlowCode } from '../../dashboard/flow/flowCode.ts';
import { IndexedFlowCode } from '../../dashboard/flow/indexedFlowCode.ts';
import type { FileLine } from '../../dashboard/host/dashboardHost.ts';
import type { DeclaredTopic } from '../../workspace/model/declaredTopic.ts';
import { locateService, type ServiceSelection } from '../../workspace/model/locateService.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';

export class WorkspaceFlowCode implements ProjectFlowCode, vscode.Disposable {
  readonly #names: WorkspaceNames;
  readonly #subscription: vscode.Disposable;
  readonly #code = new IndexedFlowCode({
    getStatus: () => this.#status,
    getModel: () => this.#names.index.model,
    startScan: () => {
      if (this.#status === 'reading') this.#names.startScan();
    },
  });

  readonly onDidChange = this.#code.onDidChange;

  constructor(names: WorkspaceNames) {
    this.#names = names;
    const invalidate = () => this.#code.invalidate();
    this.#subscription = vscode.Disposable.from(
      names.onDidChange(invalidate),
      vscode.workspace.onDidChangeWorkspaceFolders(invalidate),
    );
  }

  read(): FlowCode {
    return this.#code.read();
  }

  /** Starts the first scan if necessary. Returns false if it is still running after the timeout. */
  waitForScan(timeoutMs: number): Promise<boolean> {
    this.#names.startScan();
    const options = { timeoutMs, delayMs: 50, signal: new AbortController().signal };
    return pollUntil(() => this.#status !== 'reading', options);
  }

  getDeclaredTopics(): readonly DeclaredTopic[] {
    return this.#names.index.model.declaredTopics;
  }

  async locate(service: string, selection: ServiceSelection): Promise<readonly FileLine[]> {
    return locateService(service, selection, this.#names.index.model.references);
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#code.dispose();
  }

  get #status(): FlowCode['status'] {
    return this.#names.index.status;
  }
}
