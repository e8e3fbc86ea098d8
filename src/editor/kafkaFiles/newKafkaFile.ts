/** The New .kafka File from Topic command. It writes a PRODUCER block that the topic's consumers can read. */

import * as vscode from 'vscode';
import { loadTopicEncoders } from '../../client/produce/encoding/topicEncoders.ts';
import { loadEncoder } from '../../client/schemas/encoder.ts';
import { emptyText, type ProducerText } from '../../formats/kafkaFile/producerText.ts';
import { createKnownSample } from '../../formats/messages/shape/createKnownSample.ts';
import { applySchemaFile } from '../../services/run/applySchemaFile.ts';
import { toComments, writeShareableBlock } from '../../services/run/omitCredentials.ts';
import { readTopicShape, type ShapeSource } from '../../views/dashboard/publish/readTopicShape.ts';
import { combineSources } from '../../views/dashboard/publish/suggestDraft.ts';
import { describeEncoders } from '../../views/dashboard/publish/topicEncoding.ts';
import { languageId } from '../common/blocks.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { createWorkspaceScope, getFileAccess } from '../schemas/encoders.ts';
import type { KafkaFileDependencies } from './dependencies.ts';

type Sources = ShapeSource & Pick<KafkaFileDependencies, 'payloads'>;

interface Suggestion {
  readonly text: ProducerText;
  /** Sentences that name the sources of the suggestion. */
  readonly notes: readonly string[];
}

export async function openNewKafkaFile(source: Sources, topic: string): Promise<void> {
  const content = await writeKafkaFile(source, topic);
  const document = await vscode.workspace.openTextDocument({ language: languageId, content });
  await showTextDocument(document);
}

export async function writeKafkaFile(source: Sources, topic: string): Promise<string> {
  const shape = await readTopicShape(createWorkspaceScope(), source, topic, { avoidsFailed: true });
  const { text, notes }: Suggestion = shape
    ? { text: shape.example, notes: [vscode.l10n.t('Based on the recent messages in {0}.', topic)] }
    : await suggestWithoutMessages(source, topic);
  const block = writeShareableBlock({ ...text, topic, partition: null, timestamp: '' }, vscode.l10n);
  return `${toComments(notes)}\n${block}`;
}

/** A format in `.eddy/schemas.json` takes precedence over the serializers in the workspace. */
async function suggestWithoutMessages({ registry, payloads }: Sources, topic: string): Promise<Suggestion> {
  const context = { ...getFileAccess(), registry, choices: await readWorkspaceSchemaChoices() };
  const [loaded, found] = await Promise.all([loadTopicEncoders(topic, context), payloads.find(topic)]);
  const serializers = found?.serializers;
  const encoders = 'encoders' in loaded ? loaded.encoders : undefined;
  const schemas = { key: encoders?.get('key'), value: encoders?.get('value') };
  let sample = createKnownSample(topic, found, { now: Date.now() });
  if (!encoders?.has('value'))
    sample = await applySchemaFile(topic, sample, (request) => loadEncoder(request, context));
  const { fields, usesSerializers } = combineSources(schemas, sample, serializers);
  const sampleNotes = schemas.value?.schema === undefined ? [sample.label, ...sample.notes] : [];
  const notes = [
    vscode.l10n.t('No recent messages of an application could be read from {0}.', topic),
    ...sampleNotes.map(({ template, values }) => vscode.l10n.t(template, ...values)),
    ...('encoders' in loaded ? describeEncoders(loaded.encoders, vscode.l10n) : [loaded.conflict.text]),
  ];
  let text: ProducerText = { ...emptyText, tombstone: false, ...fields };
  for (const side of ['key', 'value'] as const) {
    if (schemas[side]?.schema !== undefined) continue;
    const { format } = encoders?.get(side) ?? {};
    const chosen = format?.name === 'string' ? `string(${format.encoding})` : format?.name;
    const name = chosen ?? fields[`${side}Format`];
    const isEncodable =
      name === fields[`${side}Format`] || name === 'msgpack' || name.startsWith('string(utf');
    const example = (isEncodable && fields[side]) || createExample(name, side === 'key');
    text = { ...text, [side]: example, [`${side}Format`]: name };
  }
  if (serializers && usesSerializers)
    notes.push(vscode.l10n.t('Formats and headers are from {0}.', serializers.file));
  for (const { key } of fields.headers.filter(({ value }) => value === ''))
    notes.push(
      vscode.l10n.t('Set the header {0} to the full name of the class that the consumers read.', key),
    );
  return { text, notes };
}

/** Returns a text that the format can encode. A key without a format is omitted. */
function createExample(format: string, isKey: boolean): string {
  if (/^(?:short|integer|long|float|double)$/.test(format)) return '1';
  if (format === 'uuid') return '{{string.uuid}}';
  if (/^string\((?:hex|base64)/.test(format)) return '0000';
  if (isKey) return format === '' ? '' : format.startsWith('string') ? 'key-1' : '"key-1"';
  return '{}';
}
