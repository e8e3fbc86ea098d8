/** The New .kafka File from Topic command. It writes a PRODUCER block that the topic's consumers can read. */
import * as vscode from 'vscode';
import { loadTopicEncoders } from '../../client/produce/topicEncoders.ts';
import { emptyText, type ProducerText, writeProducerText } from '../../kafkaFile/producerText.ts';
import { schemaExampleText } from '../../kafkaFile/schemaExample.ts';
import { formatNameByKind } from '../../schema/origin.ts';
import { languageId } from '../common/blocks.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { getFileAccess } from '../schemas/encoders.ts';
import { readTopicShape, type ShapeSource } from '../schemas/readTopicShape.ts';
import { describeEncoders } from '../schemas/topicEncoding.ts';
import { findWorkspaceSerializers } from '../schemas/workspaceSerializers.ts';

interface Suggestion {
  readonly text: ProducerText;
  /** Sentences that name the sources of the suggestion. */
  readonly notes: readonly string[];
}

export async function openNewKafkaFile(source: ShapeSource, topic: string): Promise<void> {
  const content = await writeKafkaFile(source, topic);
  const document = await vscode.workspace.openTextDocument({ language: languageId, content });
  await vscode.window.showTextDocument(document);
}

export async function writeKafkaFile(source: ShapeSource, topic: string): Promise<string> {
  const shape = await readTopicShape(source, topic);
  const { text, notes }: Suggestion = shape
    ? { text: shape.example, notes: [vscode.l10n.t('Based on the recent messages in {0}.', topic)] }
    : await suggestWithoutMessages(source, topic);
  const comments = notes.map((note) => `-- ${note.replaceAll(/\s+/g, ' ')}\n`);
  return `${comments.join('')}\n${writeProducerText({ ...text, topic, partition: null, timestamp: '' })}`;
}

/** The topic's schemas and formats take precedence over the serializers in the workspace. */
async function suggestWithoutMessages({ registry }: ShapeSource, topic: string): Promise<Suggestion> {
  const context = { ...getFileAccess(), registry, choices: await readWorkspaceSchemaChoices() };
  const [loaded, serializers] = await Promise.all([
    loadTopicEncoders(topic, context),
    findWorkspaceSerializers(topic),
  ]);
  const encoders = 'encoders' in loaded ? loaded.encoders : undefined;
  const notes = [
    vscode.l10n.t('No recent messages were found in {0}.', topic),
    ...('encoders' in loaded ? describeEncoders(loaded.encoders) : [loaded.failure.message]),
  ];
  const headers = encoders?.has('value') ? [] : (serializers?.headers ?? []);
  let text: ProducerText = { ...emptyText, tombstone: false, headers };
  let usesSerializers = false;
  for (const side of ['key', 'value'] as const) {
    const { format, schema } = encoders?.get(side) ?? {};
    const chosen = format?.name === 'string' ? `string(${format.encoding})` : format?.name;
    const configured = serializers?.[`${side}Format`];
    const name = schema ? formatNameByKind[schema.kind] : (chosen ?? configured ?? '');
    const example = schema ? schemaExampleText(schema, side, true) : createExample(name, side === 'key');
    usesSerializers ||= format === undefined && configured !== undefined;
    text = { ...text, [side]: example, [`${side}Format`]: name === 'string' ? '' : name };
  }
  if (serializers && usesSerializers)
    notes.push(vscode.l10n.t('Based on the serializers in {0}.', serializers.file));
  for (const { key } of headers.filter(({ value }) => value === ''))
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
