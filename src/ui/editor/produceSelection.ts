/**
 * The Publish Selection to Topic command, which works in any editor. It prompts for a topic and an optional
 * key, and sends each selection as one message, encoded with the topic's schema or format.
 */
import * as vscode from 'vscode';
import type { SentRecord } from '../../client/model.ts';
import { EncodingError, encodeTexts } from '../../client/produce/payloadEncoders.ts';
import { Publisher } from '../../client/produce/publisher.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { withDelayedProgress } from '../../dashboard/host/progress.ts';
import { confirmShape } from '../../dashboard/publish/confirmShape.ts';
import { loadEncodersOrPrompt, noEncoders, offerUnencoded } from '../../dashboard/publish/topicEncoding.ts';
import { splitJsonLines } from '../../messages/jsonDocument.ts';
import type { MessageToSend, RecordToSend } from '../../messages/message.ts';
import { summarizeSent } from '../../run/sentSummary.ts';
import type { ClusterConnection } from '../clusters/clusterAccess.ts';
import { showInputBox } from '../common/inputBox.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import type { FailureNotifier } from './failureNotifier.ts';
import { pickTopic } from './pickTopic.ts';

export async function produceSelection(
  dependencies: KafkaFileDependencies,
  failures: FailureNotifier,
): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (editor === undefined) {
    void showNotice(
      'info',
      vscode.l10n.t('Open a file, select the text to publish, and run the command again.'),
    );
    return;
  }
  const values = await promptToSplitLines(getSelectedTexts(editor));
  if (values === undefined) return;
  const connection = await dependencies.clusters.ensureConnection();
  if (connection === undefined) {
    return;
  }
  const picked = await pickTopic(
    dependencies.topics,
    dependencies.conventions,
    pickerTitle(editor, values.length, connection),
  );
  if (picked === undefined || (picked.isNew && !(await failures.createTopic(picked.topic)))) {
    return;
  }
  const key = await showInputBox({
    title: vscode.l10n.t('Publish to {0} on {1}', picked.topic, connection.service.profile.name),
    prompt: vscode.l10n.t(
      'Message key. Messages with the same key go to the same partition until partitions are added. Leave it empty for no key.',
    ),
  });
  if (key === undefined) return;
  const { topic } = picked;
  const encoded = await encodeSelection(connection.registry, topic, key, values);
  const messages = encoded && (await confirmShape(createWorkspaceScope(), connection, topic, encoded));
  if (messages === undefined) return;
  await send(connection, topic, new Set(messages.map((message) => ({ ...message, topic }))), failures);
}

/** Returns undefined if encoding fails and the user does not select to publish the text unchanged. */
export async function encodeSelection(
  registry: RegistryService | undefined,
  topic: string,
  key: string,
  values: readonly string[],
): Promise<readonly MessageToSend[] | undefined> {
  const scope = createWorkspaceScope();
  const encoders = await loadEncodersOrPrompt(scope, topic, registry);
  try {
    return encoders && encodeTexts(key, values, encoders);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    const reason = error.localize(vscode.l10n);
    const text = values.length === 1 ? reason : vscode.l10n.t('Message {0}: {1}', error.line, reason);
    return (await offerUnencoded(scope.host, text)) ? encodeTexts(key, values, noEncoders) : undefined;
  }
}

/**
 * @param pendingRecords Acknowledged records are removed from this set, so that a retry does not publish them
 * again.
 */
async function send(
  connection: ClusterConnection,
  topic: string,
  pendingRecords: Set<RecordToSend>,
  failures: FailureNotifier,
): Promise<void> {
  const sent: SentRecord[] = [];
  const onAcknowledged = (record: RecordToSend, result: SentRecord): void => {
    pendingRecords.delete(record);
    sent.push(result);
  };
  const failure = await withDelayedProgress(
    vsCodeDialogs,
    vscode.l10n.t('Publishing to {0}…', topic),
    async (signal) => {
      const publisher = new Publisher(connection.service, { signal, onAcknowledged });
      await publisher.send([...pendingRecords]);
      return publisher.failure;
    },
  );
  if (failure !== undefined) {
    return void failures.showError(
      failure.error,
      topic,
      () => void send(connection, topic, pendingRecords, failures),
    );
  }
  const statusText = vscode.l10n.t('Published to {0}: {1}', topic, summarizeSent(sent, vscode.l10n));
  vscode.window.setStatusBarMessage(`$(check) ${statusText}`, 8000);
}

/** Returns the selected texts, or the whole document if nothing is selected. */
function getSelectedTexts({ document, selections }: vscode.TextEditor): readonly string[] {
  const selected = selections
    .filter((selection) => !selection.isEmpty)
    .map((selection) => document.getText(selection));
  return selected.length > 0 ? selected : [document.getText()];
}

/**
 * If the text has one JSON object per line, prompts whether to send it as one message or as one message per
 * line.
 */
async function promptToSplitLines(values: readonly string[]): Promise<readonly string[] | undefined> {
  const [value, ...others] = values;
  const lines = value === undefined || others.length > 0 ? undefined : splitJsonLines(value);
  if (lines === undefined) return values;
  const choice = await vscode.window.showQuickPick(
    [
      { label: vscode.l10n.t('{0} messages, one per line', lines.length), values: lines },
      { label: vscode.l10n.t('One message with all {0} lines', lines.length), values },
    ],
    { title: vscode.l10n.t('Each line is a JSON object. Select how to publish the lines') },
  );
  return choice?.values;
}

function pickerTitle(
  { selections }: vscode.TextEditor,
  count: number,
  { service }: ClusterConnection,
): string {
  const { name } = service.profile;
  if (selections.every((selection) => selection.isEmpty)) {
    return vscode.l10n.t('Publish the whole file to a topic on {0}', name);
  }
  return count === 1
    ? vscode.l10n.t('Publish the selection to a topic on {0}', name)
    : vscode.l10n.t('Publish {0} selections as {0} messages to a topic on {1}', count, name);
}
