/** The added cluster that is worked with: it is opened here, and when it cannot be, the user hears why. */
import * as vscode from 'vscode';
import { Selection } from '../../clusters/selection.ts';
import type { SavedCluster } from '../../connection/savedCluster.ts';
import { elsewhereText } from '../../connection/savedPlace.ts';
import type { ClusterConnection } from './clusterAccess.ts';
import { connectionTo } from './connectionTo.ts';
import type { RemoteClusters } from './remoteClusters.ts';

export interface RemoteConnection {
  readonly saved: SavedCluster;
  readonly value: ClusterConnection;
  close(): Promise<void>;
}

export class OpenRemote {
  readonly #remotes: RemoteClusters;
  readonly #log: vscode.LogOutputChannel;
  readonly #selection = new Selection<RemoteConnection>();

  constructor(remotes: RemoteClusters, log: vscode.LogOutputChannel) {
    this.#remotes = remotes;
    this.#log = log;
  }

  /** undefined while the embedded cluster is worked with. */
  get current(): RemoteConnection | undefined {
    return this.#selection.current;
  }

  get isOpening(): boolean {
    return this.#selection.isOpening;
  }

  /** @param saved none: the embedded cluster is selected. @returns false when it failed, or when something else was selected meanwhile */
  async select(saved: SavedCluster | undefined): Promise<boolean> {
    try {
      return await this.#selection.select(saved && (() => this.open(saved)));
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.#log.error(`${saved?.name}: ${reason}`);
      const message = vscode.l10n.t('Cannot connect to {0}: {1}', saved?.name ?? '', reason);
      const elsewhere = saved && elsewhereText(saved, this.#remotes.here, vscode.l10n);
      void vscode.window.showErrorMessage([message, elsewhere ?? []].flat().join(' '));
      return false;
    }
  }

  async open(saved: SavedCluster): Promise<RemoteConnection> {
    const value = connectionTo(await this.#remotes.profileOf(saved));
    return { saved, value, close: () => value.service.close() };
  }

  async close(): Promise<void> {
    await this.#selection.close();
  }
}
