/**
 * The Publish Messages from a File command. It reads and encodes a file, shows a preview and sends the
 * messages. Nothing is sent unless the whole file is valid.
 */

import { basename } from 'node:path';
import * as vscode from 'vscode';
import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import {
  type FileMessages,
  formatPreviewRows,
  readMessages,
  type SendMessagesResult,
  sendMessages,
} from '../../client/produce/fileMessages.ts';
import { maxBufferedMb } from '../../client/produce/lineBlocks.ts';
import { EncodingError, type PayloadEncoders } from '../../client/produce/payloadEncoders.ts';
import { fetchTopicLimits } from '../../client/produce/topicLimits.ts';
import type { RegistryService } from '../../client/schemas/registryService.ts';
import { LineError } from '../../messages/lineError.ts';
import type { MessageToSend } from '../../messages/message.ts';
import { runCommand } from '../commands/runCommand.ts';
import { createCountReporter, withProgress } from '../common/progress.ts';
import { confirmShape } from '../schemas/confirmShape.ts';
import {
  describeEncoders,
  ensurePeriod,
  getUnencodedLabel,
  loadEncodersOrPrompt,
  noEncoders,
} from '../schemas/topicEncoding.ts';

interface PublishTarget {
  readonly service: ClusterService;
  readonly registry: RegistryService | undefined;
  readonly topic: string;
  readonly l10n: FormattingLocalizer;
}

interface MessageFile {
  readonly uri: vscode.Uri;
  readonly name: string;
  readonly bytes: Uint8Array;
}

export async function publishFile(target: PublishTarget): Promise<void> {
  const { topic, registry, l10n } = target;
  const [uri] =
    (await vscode.window.showOpenDialog({
      title: l10n.t('Publish Messages from a File to {0}', topic),
      openLabel: l10n.t('Select File'),
      filters: { 'JSON Lines, JSON, CSV': ['jsonl', 'ndjson', 'json', 'csv', 'tsv', 'txt'], '*': ['*'] },
    })) ?? [];
  if (uri === undefined) return;
  const name = basename(uri.path);
  if ((await vscode.workspace.fs.stat(uri)).size > maxBufferedMb * 1024 * 1024) {
    return showInfo(l10n.t('{0} is larger than {1} MB. Split it first.', name, maxBufferedMb));
  }
  const file = { uri, name, bytes: await vscode.workspace.fs.readFile(uri) };
  const encoders = await loadEncodersOrPrompt(topic, registry);
  if (encoders !== undefined) await readAndPublish(target, file, encoders);
}

async function readAndPublish(
  target: PublishTarget,
  file: MessageFile,
  encoders: PayloadEncoders,
): Promise<void> {
  const { service, topic, l10n } = target;
  const limits = await fetchTopicLimits(service, topic);
  let content: FileMessages | undefined;
  try {
    content = await withProgress(l10n.t('Reading {0}', file.name), (signal) =>
      readMessages(file.bytes, { fileName: file.name, encoders, l10n }, limits, signal),
    );
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    if (await showLineError(file, error, l10n)) await readAndPublish(target, file, noEncoders);
  }
  if (content === undefined) return;
  const { messages } = content;
  if (messages.length === 0) return showInfo(l10n.t('{0} has no messages.', file.name));
  const choice = await confirmPublish(target, content, encoders, limits.partitionCount);
  if (choice === 'unencoded') return await readAndPublish(target, file, noEncoders);
  const confirmed = choice && (await confirmShape(target, topic, messages));
  if (confirmed === undefined) return;
  notifyResult(await send(target, confirmed, choice === 'keepPartitions'), messages.length, target);
}

/** Returns true if the user selects to publish the file without encoding. */
async function showLineError(
  { uri, name }: MessageFile,
  error: LineError,
  l10n: FormattingLocalizer,
): Promise<boolean> {
  const [open, unencoded] = [l10n.t('Open File'), getUnencodedLabel()];
  const reason = ensurePeriod(error.localize(l10n));
  const text = l10n.t('{0}, line {1}: {2} Nothing was sent.', name, error.line, reason);
  const actions = error instanceof EncodingError ? [open, unencoded] : [open];
  const choice = await vscode.window.showErrorMessage(text, ...actions);
  if (choice === open) {
    const start = new vscode.Position(error.line - 1, 0);
    await vscode.window.showTextDocument(uri, { selection: new vscode.Range(start, start) });
  }
  return choice === unencoded;
}

/** Returns undefined if the user cancels. */
async function confirmPublish(
  { service, topic, l10n }: PublishTarget,
  { messages, preview, warnings }: FileMessages,
  encoders: PayloadEncoders,
  partitionCount = 0,
): Promise<'publish' | 'keepPartitions' | 'unencoded' | undefined> {
  const canKeepPartitions =
    partitionCount > 1 &&
    messages.every(({ partition }) => partition !== undefined && partition < partitionCount);
  const choices = new Map<string, 'publish' | 'keepPartitions' | 'unencoded'>([
    [l10n.t('Publish'), 'publish'],
  ]);
  if (canKeepPartitions) choices.set(l10n.t('Publish, Keep Partitions'), 'keepPartitions');
  if (encoders.size > 0) choices.set(getUnencodedLabel(), 'unencoded');
  const question =
    messages.length === 1
      ? l10n.t('Publish 1 message to {0} on {1}?', topic, service.profile.name)
      : l10n.t(
          'Publish {0} messages to {1} on {2}?',
          l10n.count(messages.length),
          topic,
          service.profile.name,
        );
  const detail = [formatPreviewRows(preview, l10n), ...describeEncoders(encoders), ...warnings].join('\n\n');
  const label = await vscode.window.showInformationMessage(
    question,
    { modal: true, detail },
    ...choices.keys(),
  );
  return label === undefined ? undefined : choices.get(label);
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
