/**
 * The Publish Messages from a File command. It reads a file, shows a preview and sends the messages. Nothing
 * is sent unless the whole file is valid.
 */

import { basename } from 'node:path';
import * as vscode from 'vscode';
import { type DecodedText, decodeText, encodingNames } from '../../base/decodeText.ts';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import {
  formatPreviewRows,
  readMessages,
  type SendMessagesResult,
  sendMessages,
} from '../../client/produce/fileMessages.ts';
import type { MessageParseError } from '../../messages/jsonLine.ts';
import type { MessageToSend } from '../../messages/message.ts';
import { runCommand } from '../commands/runCommand.ts';
import { createCountReporter, withProgress } from '../common/progress.ts';

/** The file is decoded into one string, and 512 MB would exceed the maximum string length. */
const maxFileSizeMb = 256;

interface PublishTarget {
  readonly service: ClusterService;
  readonly topic: string;
  readonly l10n: FormattingLocalizer;
}

export async function publishFile(target: PublishTarget): Promise<void> {
  const { topic, l10n } = target;
  const [uri] =
    (await vscode.window.showOpenDialog({
      title: l10n.t('Publish Messages from a File to {0}', topic),
      openLabel: l10n.t('Select File'),
      filters: { 'JSON Lines, JSON, CSV': ['jsonl', 'ndjson', 'json', 'csv', 'tsv', 'txt'], '*': ['*'] },
    })) ?? [];
  if (uri === undefined) return;
  const name = basename(uri.path);
  if ((await vscode.workspace.fs.stat(uri)).size > maxFileSizeMb * 1024 * 1024) {
    return showInfo(l10n.t('{0} is larger than {1} MB. Split it first.', name, maxFileSizeMb));
  }
  const decoded = decodeText(await vscode.workspace.fs.readFile(uri));
  if (decoded === undefined) return showInfo(l10n.t('{0} is not a text file.', name));
  const parsed = await withProgress(l10n.t('Reading {0}', name), (signal) =>
    readMessages(decoded.text, signal),
  );
  if (parsed === undefined) return;
  if ('parseError' in parsed) return await showParseError(uri, name, parsed, l10n);
  const { messages } = parsed;
  if (messages.length === 0) return showInfo(l10n.t('{0} has no messages.', name));
  const keepsPartitions = await confirmPublish(target, name, decoded, messages);
  if (keepsPartitions === undefined) return;
  notifyResult(await send(target, messages, keepsPartitions), messages.length, target);
}

async function showParseError(
  uri: vscode.Uri,
  name: string,
  { line, parseError }: { readonly line: number; readonly parseError: MessageParseError },
  l10n: FormattingLocalizer,
): Promise<void> {
  const reason = l10n.t(parseError.template, ...parseError.values);
  const open = l10n.t('Open File');
  const text = l10n.t('{0}, line {1}: {2} Nothing was sent.', name, line, ensurePeriod(reason));
  if ((await vscode.window.showErrorMessage(text, open)) !== open) return;
  const start = new vscode.Position(line - 1, 0);
  await vscode.window.showTextDocument(uri, { selection: new vscode.Range(start, start) });
}

function ensurePeriod(text: string): string {
  return /[.!?。]$/.test(text) ? text : `${text}.`;
}

/** Returns whether to keep the partitions that the file specifies, or undefined if the user cancels. */
async function confirmPublish(
  { service, topic, l10n }: PublishTarget,
  name: string,
  { encoding, isGuessed }: DecodedText,
  messages: readonly MessageToSend[],
): Promise<boolean | undefined> {
  const partitionCount =
    (await service.metadata()).topics.find((candidate) => candidate.name === topic)?.partitions.length ?? 0;
  const canKeepPartitions = messages.every(
    ({ partition }) => partition !== undefined && partition < partitionCount,
  );
  const publish = l10n.t('Publish');
  const keepPartitionsLabel = l10n.t('Publish, Keep Partitions');
  const encodingNote = l10n.t(
    '{0} was read as {1}. If characters look wrong, save it as UTF-8 first.',
    name,
    encodingNames[encoding],
  );
  const question =
    messages.length === 1
      ? l10n.t('Publish 1 message to {0} on {1}?', topic, service.profile.name)
      : l10n.t(
          'Publish {0} messages to {1} on {2}?',
          l10n.count(messages.length),
          topic,
          service.profile.name,
        );
  const detail = [formatPreviewRows(messages, l10n), ...(isGuessed ? [encodingNote] : [])].join('\n\n');
  const actions = canKeepPartitions && partitionCount > 1 ? [publish, keepPartitionsLabel] : [publish];
  const choice = await vscode.window.showInformationMessage(question, { modal: true, detail }, ...actions);
  return choice === undefined ? undefined : choice === keepPartitionsLabel;
}

async function send(
  { service, topic, l10n }: PublishTarget,
  messages: readonly MessageToSend[],
  keepsPartitions: boolean,
): Promise<SendMessagesResult> {
  return await withProgress(l10n.t('Publishing to {0}', topic), (signal, progress) => {
    const onProgress = createCountReporter(progress, messages.length, l10n);
    return sendMessages({ service, topic, messages, keepsPartitions, signal, onProgress });
  });
}

function notifyResult(
  { sent, failure }: SendMessagesResult,
  messageCount: number,
  { topic, l10n }: PublishTarget,
): void {
  const [sentText, totalText] = [l10n.count(sent), l10n.count(messageCount)];
  if (failure !== undefined) {
    const text = l10n.t(
      'Sent {0} of {1} messages to {2}, then failed: {3}',
      sentText,
      totalText,
      topic,
      ensurePeriod(failure.message),
    );
    // In a failed batch, the acknowledged messages are not contiguous, so report the range of the whole
    // batch.
    const [first, last] = [sent - failure.acknowledged + 1, sent + failure.unsure];
    const unconfirmedText =
      failure.acknowledged === 0
        ? l10n.t('Unconfirmed messages that may have arrived: {0}.', l10n.count(failure.unsure))
        : l10n.t('Only some of messages {0} to {1} were acknowledged.', l10n.count(first), l10n.count(last));
    void vscode.window.showErrorMessage(`${text} ${unconfirmedText}`);
  } else if (sent < messageCount) {
    showInfo(l10n.t('Cancelled. Sent {0} of {1} messages to {2}.', sentText, totalText, topic));
  } else {
    void offerToViewMessages(l10n.t('Messages sent to {0}: {1}', topic, sentText), topic, l10n);
  }
}

async function offerToViewMessages(text: string, topic: string, l10n: FormattingLocalizer): Promise<void> {
  const viewLabel = l10n.t('View Messages');
  if ((await vscode.window.showInformationMessage(text, viewLabel)) === viewLabel) {
    await runCommand('eddy.topic.messages', { topic });
  }
}

function showInfo(text: string): void {
  void vscode.window.showInformationMessage(text);
}
