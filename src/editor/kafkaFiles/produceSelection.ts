/**
 * The commands that publish the selections or the whole file of an editor. Each text is one message, encoded
 * with the topic's schema or format.
 */

import * as vscode from 'vscode';
import type { SentRecord } from '../../client/model.ts';
import { describeOutcomes } from '../../client/produce/describeOutcomes.ts';
import { EncodingError, encodeTexts, type PayloadEncoders } from '../../client/produce/payloadEncoders.ts';
import { Publisher } from '../../client/produce/publisher.ts';
import { countInDoubt } from '../../client/produce/sendError.ts';
import { followTopic } from '../../client/produce/sendSettings.ts';
import { SentOffsets } from '../../client/produce/sentOffsets.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { splitJsonLines } from '../../formats/messages/jsonDocument.ts';
import type { MessageToSend, RecordToSend } from '../../formats/messages/message.ts';
import { summarizeSent } from '../../services/run/sentSummary.ts';
import { withDelayedProgress } from '../../views/dashboard/host/progress.ts';
import { confirmShape } from '../../views/dashboard/publish/confirmShape.ts';
import { readTopicShape } from '../../views/dashboard/publish/readTopicShape.ts';
import {
  loadEncodersOrPrompt,
  noEncoders,
  offerUnencoded,
} from '../../views/dashboard/publish/topicEncoding.ts';
import type { ClusterConnection } from '../clusters/clusterAccess.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';
import { chooseKey, resolveKey } from './chooseKey.ts';
import type { KafkaFileDependencies } from './dependencies.ts';
import type { FailureNotifier } from './failureNotifier.ts';
import type { FileTargets, KeySource } from './fileTargets.ts';
import { pickTopic } from './pickTopic.ts';

interface PublishServices extends KafkaFileDependencies {
  readonly failures: FailureNotifier;
  readonly fileTargets: FileTargets;
}

interface EditorText {
  readonly document: vscode.TextDocument;
  /** Empty for the whole file. */
  readonly selections: readonly vscode.Selection[];
  /** True to use the topic and the key with which the file was last published. */
  readonly repeats: boolean;
}

export async function produceSelection(services: PublishServices): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (editor === undefined) {
    void showNotice(
      'info',
      vscode.l10n.t('Open a file, select the text to publish, and run the command again.'),
    );
    return;
  }
  const selections = editor.selections.filter(({ isEmpty }) => !isEmpty);
  await publishText(services, { document: editor.document, selections, repeats: false });
}

/** @param resource the file of the menu's editor, which may not be the active one */
export async function produceFile(
  services: PublishServices,
  resource: unknown,
  { repeats = false } = {},
): Promise<void> {
  const document =
    resource instanceof vscode.Uri
      ? await vscode.workspace.openTextDocument(resource)
      : vscode.window.activeTextEditor?.document;
  if (document === undefined)
    return void showNotice('info', vscode.l10n.t('Open the file to publish, and run the command again.'));
  await publishText(services, { document, selections: [], repeats });
}

async function publishText(services: PublishServices, source: EditorText): Promise<void> {
  const { clusters, failures, fileTargets } = services;
  const { document, selections, repeats } = source;
  const isWholeFile = selections.length === 0;
  const texts = isWholeFile ? [document.getText()] : selections.map((range) => document.getText(range));
  const values = await promptToSplitLines(texts);
  if (values === undefined) return;
  const connection = await clusters.ensureConnection();
  if (connection === undefined) return;
  const topic = await chooseTopic(services, connection, source, values.length);
  if (topic === undefined) return;
  const scope = createWorkspaceScope();
  const last = fileTargets.get(document.uri);
  const field = (await readTopicShape(scope, connection, topic))?.keyField?.path;
  const title = vscode.l10n.t('Publish to {0} on {1}', topic, connection.service.profile.name);
  const topicKey = field === undefined ? undefined : { field };
  const lastKey = repeats && last?.topic === topic ? last.key : undefined;
  const key = await chooseKey(title, values, [topicKey, lastKey]);
  if (key === undefined) return;
  const encoded = await encodeSelection(connection.registry, topic, key, values);
  const messages = encoded && (await confirmShape(scope, connection, topic, encoded))?.messages;
  if (messages === undefined) return;
  if (isWholeFile) await fileTargets.set(document.uri, { topic, key });
  await send(connection, topic, new Set(messages.map((message) => ({ ...message, topic }))), failures);
}

/** Only the embedded cluster is written without the picker, whose title names the cluster. */
async function chooseTopic(
  { topics, conventions, failures, fileTargets }: PublishServices,
  connection: ClusterConnection,
  source: EditorText,
  count: number,
): Promise<string | undefined> {
  const lastTopic = fileTargets.get(source.document.uri)?.topic;
  if (source.repeats && lastTopic !== undefined && connection.service.profile.id === 'embedded') {
    await topics.refresh(true);
    if (topics.current.includes(lastTopic)) return lastTopic;
  }
  const picked = await pickTopic(topics, conventions, pickerTitle(source, count, connection), lastTopic);
  if (picked?.isNew && !(await failures.createTopic(picked.topic))) return undefined;
  return picked?.topic;
}

/** Returns undefined if encoding fails and the user does not select to publish the text unchanged. */
export async function encodeSelection(
  registry: RegistryService | undefined,
  topic: string,
  key: KeySource,
  values: readonly string[],
): Promise<readonly MessageToSend[] | undefined> {
  const scope = createWorkspaceScope();
  const encoders = await loadEncodersOrPrompt(scope, topic, registry);
  let messageNumber = 0;
  const encode = (selected: PayloadEncoders): readonly MessageToSend[] =>
    values.flatMap((value, index) => {
      messageNumber = index + 1;
      return encodeTexts(resolveKey(key, value) ?? '', [value], selected);
    });
  try {
    return encoders && encode(encoders);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    const reason = error.localize(vscode.l10n);
    const text = values.length === 1 ? reason : vscode.l10n.t('Message {0}: {1}', messageNumber, reason);
    return (await offerUnencoded(scope.host, text)) ? encode(noEncoders) : undefined;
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
  const sent = new SentOffsets();
  const onAcknowledged = (record: RecordToSend, result: SentRecord): void => {
    pendingRecords.delete(record);
    sent.add(result);
  };
  const failure = await withDelayedProgress(
    vsCodeDialogs,
    vscode.l10n.t('Publishing to {0}…', topic),
    async (signal) => {
      const { service } = connection;
      const publisher = new Publisher(service, { ...followTopic(service), signal, onAcknowledged });
      await publisher.send([...pendingRecords]);
      return publisher.failure;
    },
  );
  if (failure !== undefined) {
    const mayHaveStored = sent.count > 0 || countInDoubt(failure.error) > 0;
    return void failures.showError(
      failure.error,
      topic,
      () => void send(connection, topic, pendingRecords, failures),
      mayHaveStored
        ? describeOutcomes(failure, sent.count, sent.count + pendingRecords.size, vscode.l10n)
        : '',
    );
  }
  const statusText = vscode.l10n.t('Published to {0}: {1}', topic, summarizeSent(sent, vscode.l10n));
  vscode.window.setStatusBarMessage(`$(check) ${statusText}`, 8000);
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

function pickerTitle({ selections }: EditorText, count: number, { service }: ClusterConnection): string {
  const { name } = service.profile;
  if (selections.length === 0) {
    return vscode.l10n.t('Publish the whole file to a topic on {0}', name);
  }
  return count === 1
    ? vscode.l10n.t('Publish the selection to a topic on {0}', name)
    : vscode.l10n.t('Publish {0} selections as {0} messages to a topic on {1}', count, name);
}
