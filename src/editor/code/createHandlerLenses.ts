/** The Publish test message lens above each `@KafkaHandler` method. */
import * as vscode from 'vscode';
import type { LocatedUse } from '../../analysis/workspace/control.ts';
import type { DeclaredPayload } from '../../formats/messages/shape/declaredPayload.ts';
import { listHandlerTopics } from '../../formats/messages/shape/listHandlerTopics.ts';
import { toCodeLocation, type WorkspacePayloads } from '../naming/workspacePayloads.ts';

const maxTopics = 20;

export async function createHandlerLenses(
  document: vscode.TextDocument,
  listeners: readonly LocatedUse[],
  payloads: WorkspacePayloads,
  title: string,
): Promise<vscode.CodeLens[]> {
  const file = toCodeLocation(document.uri, 0);
  const names = new Set(listeners.map(({ name }) => name));
  if (file === undefined || names.size === 0 || names.size > maxTopics) return [];
  // Types are read from the saved file. After an edit, their lines could belong to another handler.
  if (document.isDirty) return [];
  // Avoids reading types for other listeners. The parser decides which methods are handlers.
  if (!document.getText().includes('KafkaHandler')) return [];
  const payloadsByTopic = new Map<string, readonly DeclaredPayload[]>();
  for (const topic of names) {
    const found = await payloads.find(topic, file);
    // The unread topic could be the one that carries a handler's type.
    if (found === undefined) return [];
    payloadsByTopic.set(topic, found.payloads);
  }
  return listHandlerTopics(file.path, payloadsByTopic)
    .filter(({ line }) => !listeners.some((listener) => listener.line === line))
    .map(
      ({ line, topics }) =>
        new vscode.CodeLens(new vscode.Range(line, 0, line, 0), {
          title,
          tooltip: vscode.l10n.t('Open the Publish form with a message for {0}', topics.join(', ')),
          command: 'eddy.panel.open',
          arguments: [{ view: 'publish', topics, listener: { ...file, line } }],
        }),
    );
}
