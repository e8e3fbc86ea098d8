/** Rejects a tombstone whose key is text, if the topic's keys are binary. It would delete nothing. */
import { isReadableText } from '../../../formats/messages/bytes.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import { hasEncoding, minSampleSize } from '../../../formats/messages/shape/compareShape.ts';
import { loadTopicShape } from '../../formats/loadTopicShape.ts';
import type { LineMessage } from '../input/messageReader.ts';
import type { TopicEvidence } from '../topicEvidence.ts';
import { allowMismatch, type ComparedTopic, encodeGoal, hasExactKey, loadDecoder } from './shapeWarner.ts';

/** @throws {LineError} */
export type TombstoneKeyCheck = (message: LineMessage) => void;

export function isTextTombstone({ key, value }: LineMessage): boolean {
  return value === null && key !== undefined && isReadableText(key);
}

/**
 * If the topic has too few messages of applications, Eddy's own messages count too, because a tombstone must
 * also match their keys. Their format must then be recognized.
 */
export async function createTombstoneKeyCheck(
  target: ComparedTopic,
  evidence: TopicEvidence,
): Promise<TombstoneKeyCheck | undefined> {
  const { service, topic, l10n, encoders, place = 'message' } = target;
  if (encoders?.get('key')?.isExplicit) return undefined;
  const { applications, readAll } = await evidence.read(topic);
  const hasApplications = applications.length >= minSampleSize;
  const readSample = hasApplications ? async () => applications : readAll;
  // The shared sample lacks the messages of the earlier blocks of a run.
  const source = place === 'block' && !hasApplications ? { includesOwn: true } : { readSample };
  const shape = await loadTopicShape(service, topic, (await loadDecoder(target)).decoder, source);
  const encoding = shape?.encodings.key;
  if (shape === undefined || encoding === undefined) return undefined;
  const { keyFormat } = shape.example;
  const isRecognized = encoding === `format:${keyFormat}`;
  if (!/^(?:binary|format:(?!string))/.test(encoding) || !(hasApplications || isRecognized)) return undefined;
  const reason =
    encoding === 'binary'
      ? l10n.t('The key is text, but the last {0} keys are binary.', shape.sampleSize)
      : l10n.t('The key is text, but the recent keys have the format {0}.', encoding.slice('format:'.length));
  const remedies: Remedy[] = [allowMismatch];
  if (isRecognized) remedies.unshift({ option: 'key-format', value: keyFormat, goal: encodeGoal });
  if (place === 'message') remedies.push({ ...allowMismatch, option: 'key-format', value: 'string' });
  return (message) => {
    if (!isTextTombstone(message) || hasEncoding(message, 'key', encoding)) return;
    const isExportedBinary = encoding === 'binary' && message.offset !== undefined;
    if (isExportedBinary || hasExactKey(message, shape, target)) return;
    const error = new LineError(message.line, 'This tombstone would miss its key. {0}', reason);
    throw error.withRemedies('missingEncoder', ...remedies);
  };
}
