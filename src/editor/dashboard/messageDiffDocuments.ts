/** Shows two messages in the diff editor. Their texts are read-only, and are never written to disk. */
import { randomUUID } from 'node:crypto';
import * as vscode from 'vscode';
import type { MessageDiff } from '../../views/dashboard/host/dashboardHost.ts';
import { showDiff } from '../common/openEditor.ts';

const scheme = 'eddy-message';
/** VS Code retains the texts of open editors. These are needed to open a closed editor again. */
const maxTexts = 10;

export class MessageDiffDocuments implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #registration = vscode.workspace.registerTextDocumentContentProvider(scheme, this);
  #texts: readonly { readonly id: string; readonly text: string }[] = [];

  provideTextDocumentContent({ query }: vscode.Uri): string {
    const stored = this.#texts.find(({ id }) => id === query);
    return (
      stored?.text ?? vscode.l10n.t('This comparison is no longer in memory. Compare the messages again.')
    );
  }

  async show({ titles, texts }: MessageDiff): Promise<void> {
    const left = this.#store(titles.left, texts.left);
    const right = this.#store(titles.right, texts.right);
    await showDiff(left, right, `${titles.left} ↔ ${titles.right}`);
  }

  dispose(): void {
    this.#registration.dispose();
  }

  #store(title: string, text: string): vscode.Uri {
    const id = randomUUID();
    this.#texts = [...this.#texts, { id, text }].slice(-maxTexts);
    return vscode.Uri.from({ scheme, path: `/${title}`, query: id });
  }
}
