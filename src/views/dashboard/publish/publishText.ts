/** Publishes the text of an editor, saved or not, through the reader and the pipeline of a file. */

import { buffer } from 'node:stream/consumers';
import type { TextEncoding } from '../../../base/text/textEncoding.ts';
import { getClusterName } from '../../../client/clusterName.ts';
import {
  EncodingError,
  encodeKey,
  encodeTypedKey,
  encodeValue,
  type PayloadEncoders,
} from '../../../client/produce/encoding/payloadEncoders.ts';
import {
  convertToUtf8,
  findInvalidLine,
  TextEncodingError,
} from '../../../client/produce/input/inputEncoding.ts';
import { fetchTopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import { TopicEvidence } from '../../../client/produce/topicEvidence.ts';
import { asBuffer } from '../../../formats/messages/bytes.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import type { HostDialogs, OpenedFile } from '../host/dashboardHost.ts';
import { checkFile } from './checkFile.ts';
import { chooseKey, type KeySource, resolveKey } from './chooseKey.ts';
import { chooseTextLayout, type TextLayout, type TextValue } from './chooseTextLayout.ts';
import { confirmShape } from './confirmShape.ts';
import type { FileApproval } from './fileApproval.ts';
import { pickEncoding } from './fileOptions.ts';
import {
  checkFileSize,
  describeUnsentLine,
  type FileDialogTarget,
  publishOpenedFile,
} from './publishFile.ts';
import { readTopicShape } from './readTopicShape.ts';
import { sendFile } from './sendFile.ts';
import { loadFileEncoders, noEncoders, offerUnencoded } from './topicEncoding.ts';

export interface TextSource {
  /** The name in errors and in the publish history. */
  readonly name: string;
  /** The whole file, or each selection. */
  readonly texts: readonly string[];
  /** The bytes of the whole file, if the editor could not decode some of them. They replace `texts`. */
  readonly undecodedBytes?: Uint8Array | undefined;
  /** The choices to repeat without a prompt. */
  readonly last: TextChoices | undefined;
  /** Returns undefined if the user cancels. */
  chooseTarget(): Promise<FileDialogTarget | undefined>;
  /** Called before the first message is sent. */
  saveChoices(choices: TextChoices): Promise<void>;
}

/** Stored as JSON. Version 0.5.0 stored only the topic and the key. */
export interface TextChoices {
  readonly topic: string;
  readonly layout?: TextLayout['kind'];
  /** Set for values. */
  readonly key?: KeySource;
  /** Set for a file that the editor could not decode. */
  readonly encoding?: TextEncoding;
  /** Set for an export. */
  readonly approval?: FileApproval;
}

export async function publishText(host: HostDialogs, shown: TextSource): Promise<void> {
  try {
    const source = await decodeSource(host, shown);
    if (source === undefined) return;
    const file = toOpenedFile(source);
    if (!checkFileSize(host, file)) return;
    const layout = await chooseTextLayout(host, file, source.texts, source.last?.layout);
    if (layout === undefined) return;
    const target = await source.chooseTarget();
    if (target === undefined) return;
    const { topic } = target;
    const last = source.last?.topic === topic ? source.last : undefined;
    if (layout.kind !== 'messages') return await publishValues(target, { ...source, last }, layout);
    const onApproved = (approval: FileApproval) =>
      source.saveChoices({ topic, layout: 'messages', approval });
    await publishOpenedFile({ ...target, onApproved, isDecoded: true }, file, last?.approval);
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    void host.notify('error', describeUnsentLine(shown.name, error, host.l10n));
  }
}

/**
 * Prompts for the encoding of a file that the editor could not decode. Returns undefined if the user cancels.
 * @throws {LineError} if the file is not valid in that encoding
 */
async function decodeSource(host: HostDialogs, source: TextSource): Promise<TextSource | undefined> {
  if (source.undecodedBytes === undefined) return source;
  const bytes = asBuffer(source.undecodedBytes);
  let encoding = source.last?.encoding;
  if (encoding === undefined) {
    const { lineCount = 0, bytes: line = bytes } = findInvalidLine(bytes) ?? {};
    const error = TextEncodingError.at(lineCount + 1, line, undefined, bytes);
    const choice = await pickEncoding(host, undefined, error.listReadings(host.l10n.language));
    if (choice === undefined) return undefined;
    if (choice.encoding === undefined) throw error;
    encoding = choice.encoding;
  }
  const text = String(await buffer(convertToUtf8([bytes], encoding)));
  return { ...source, texts: [text], saveChoices: (choices) => source.saveChoices({ ...choices, encoding }) };
}

function toOpenedFile({ name, texts }: TextSource): OpenedFile {
  const bytes = Buffer.from(texts.join('\n'));
  return {
    name,
    path: undefined,
    sizeBytes: bytes.length,
    async *read() {
      yield bytes;
    },
  };
}

/** @throws {LineError} before any message is sent */
async function publishValues(
  dialogTarget: FileDialogTarget,
  { name, last, saveChoices }: TextSource,
  { kind, values }: Exclude<TextLayout, { kind: 'messages' }>,
): Promise<void> {
  const { host, service, topic } = dialogTarget;
  const target = { ...dialogTarget, evidence: new TopicEvidence(service) };
  const field = (await readTopicShape(target, target, topic))?.keyField?.path;
  const topicKey = field === undefined ? undefined : { field };
  const title = host.l10n.t('Publish to {0} on {1}', topic, getClusterName(service.profile));
  const texts = values.map(({ text }) => text);
  const key = await chooseKey(host, title, texts, [topicKey, last?.key]);
  if (key === undefined) return;
  const encoded = await encodeValues(target, key, values);
  const confirmed = encoded && (await confirmShape(target, target, topic, encoded));
  if (confirmed === undefined) return;
  const messages = confirmed.messages.map((message, index) => ({
    ...message,
    line: values[index]?.line ?? 1,
  }));
  const limits = await fetchTopicLimits(service, topic);
  const input = {
    name,
    source: () => [messages],
    options: {},
    encoders: noEncoders,
    limits,
    keepsPartition: false,
  };
  const summary = await checkFile(target, input);
  if (summary === undefined) return;
  if (summary.warnings.length > 0)
    void host.notify('warning', summary.warnings.map(({ text }) => text).join(' '));
  await saveChoices({ topic, layout: kind, key });
  await sendFile(target, input, summary.messageCount);
}

/** Returns undefined if encoding fails and the user does not select to publish the text unchanged. */
async function encodeValues(
  target: FileDialogTarget,
  key: KeySource,
  values: readonly TextValue[],
): Promise<readonly MessageToSend[] | undefined> {
  const { host } = target;
  const encoders = await loadFileEncoders(target);
  const toKeyBytes = 'text' in key ? encodeTypedKey : encodeKey;
  let messageNumber = 0;
  const encode = (selected: PayloadEncoders): readonly MessageToSend[] =>
    values.map(({ text }, index) => {
      messageNumber = index + 1;
      const keyText = resolveKey(key, text);
      return {
        key: keyText ? toKeyBytes(keyText, selected, 1) : undefined,
        value: encodeValue(Buffer.from(text), selected, 1),
      };
    });
  try {
    return encode(encoders);
  } catch (thrown) {
    const guard = target.service.profile.projectGuard;
    const error = (await guard?.explainError({ topic: target.topic, l10n: host.l10n }, thrown)) ?? thrown;
    if (!(error instanceof EncodingError) || ['notApplied', 'notCompared'].includes(error.code)) throw error;
    const reason = error.localize(host.l10n);
    const text = values.length === 1 ? reason : host.l10n.t('Message {0}: {1}', messageNumber, reason);
    return (await offerUnencoded(host, text)) ? encode(noEncoders) : undefined;
  }
}
