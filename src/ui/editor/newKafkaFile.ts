/** The New .kafka File from Topic command. It writes a PRODUCER block that the topic's consumers can read. */
import * as vscode from 'vscode';
import { loadTopicEncoders } from '../../client/produce/topicEncoders.ts';
import { emptyText, type ProducerText, writeProducerText } from '../../kafkaFile/producerText.ts';
import { schemaExampleText } from '../../kafkaFile/schemaExample.ts';
import { formatNameByKind } from '../../schema/origin.ts';
import type { Connection } from '../commands/targets.ts';
import { languageId } from '../common/blocks.ts';
import { readWorkspaceSchemaChoices } from '../common/schemaChoices.ts';
import { getFileAccess } from '../schemas/encoders.ts';

export async function openNewKafkaFile({ registry }: Connection, topic: string): Promise<void> {
  const context = { ...getFileAccess(), registry, choices: await readWorkspaceSchemaChoices() };
  const loaded = await loadTopicEncoders(topic, context);
  let text: ProducerText = { ...emptyText, topic, tombstone: false, value: '{}' };
  for (const [side, { schema }] of 'encoders' in loaded ? loaded.encoders : []) {
    if (schema === undefined) continue;
    const example = schemaExampleText(schema, side, true);
    text = { ...text, [side]: example, [`${side}Format`]: formatNameByKind[schema.kind] };
  }
  const content = writeProducerText(text);
  await vscode.window.showTextDocument(
    await vscode.workspace.openTextDocument({ language: languageId, content }),
  );
}
