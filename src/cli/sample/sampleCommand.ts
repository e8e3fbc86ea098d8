/** The `sample` command: prints a message that fits the topic's schema, code or recent messages. */
import { stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { quoteArgument } from '../../base/process/quoteArgument.ts';
import { createTopicDecoder } from '../../client/formats/createTopicDecoder.ts';
import { loadTopicShape } from '../../client/formats/loadTopicShape.ts';
import type { EncodedTopic } from '../../client/produce/encoding/topicEncoders.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { listMessageTypes } from '../../formats/messages/shape/messageTypes.ts';
import type { TopicShape } from '../../formats/messages/shape/topicShape.ts';
import { createTopicSample } from '../../services/run/topicSample.ts';
import { parseClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { printError, writeStdout } from '../common/output.ts';
import { sampleDefinition } from '../definitions/readDefinitions.ts';

interface SampleArguments {
  readonly workspace: string;
  readonly list?: boolean | undefined;
  readonly type?: string | undefined;
  readonly 'from-cluster'?: boolean | undefined;
}

export async function sampleCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseClusterArguments(args, sampleDefinition.options);
  const [topic, ...extra] = positionals;
  if (!topic) throw new UsageError('sample requires a topic, for example: sample orders');
  if (extra.length > 0) throw new UsageError(`sample takes one topic; unexpected: ${extra.join(' ')}`);
  if (values.list && values.type !== undefined) throw new UsageError('use either --list or --type');
  for (const name of ['bootstrap-servers', 'config', 'schema-registry', 'apicurio-id'] as const)
    if (values[name] !== undefined && !values['from-cluster'])
      throw new UsageError(`--${name} requires --from-cluster`);
  const folder = resolve(values.workspace);
  if (!(await stat(folder).catch(() => undefined))?.isDirectory())
    throw new UsageError(`--workspace ${values.workspace}: expected an existing folder`);
  const choices = await findNearestChoices(folder);
  const l10n = englishLocalizer;
  if (!values['from-cluster'])
    return await printSample(topic, values, { registry: undefined, choices, folder, l10n });
  return await withCluster({ ...values, usesSchemas: true }, async (service, registry) => {
    // Unlike loadTopicShape, this request fails if the cluster is unreachable. It also lists the
    // dead-letter topics, whose messages the sample avoids.
    await service.metadata();
    const decoder = createTopicDecoder(topic, { registry, teamChoices: choices, detects: true, l10n });
    const shape = await loadTopicShape(service, topic, decoder, { avoidsFailed: true, readsNewestIds: true });
    if (shape === undefined)
      printError(`note: No recent messages from applications could be read from ${topic}.`);
    return await printSample(topic, values, { service, registry, choices, folder, l10n }, shape);
  });
}

function suggestCluster(values: SampleArguments): void {
  if (!values['from-cluster']) printError("note: To use the topic's recent messages, add --from-cluster.");
}

async function printSample(
  topic: string,
  values: SampleArguments,
  schemas: Omit<EncodedTopic, 'topic'>,
  shape?: TopicShape,
): Promise<number> {
  const found = await (await import('../../services/lint/runLint.ts')).findPayloads(
    resolve(values.workspace),
    topic,
  );
  if (values.list) {
    const types = listMessageTypes(found, shape);
    if (types.length === 0) {
      const suggestion = found.similarTopic === undefined ? '' : `. Did you mean ${found.similarTopic}?`;
      printError(`no message types were found for ${topic}${suggestion}`);
      suggestCluster(values);
    }
    for (const note of found.searchNotes ?? [])
      printError(`note: ${englishLocalizer.t(note.template, ...note.values)}`);
    await writeStdout(types.map(({ name }) => `${name}\n`).join(''));
    return 0;
  }
  const { line, source, location, notes, text, typeName, typeNames } = await createTopicSample(
    topic,
    { found, shape, schemas, pathBase: '.' },
    values.type,
    '--type',
  );
  const isUnknown = text.value === '{}' && location === undefined && shape === undefined;
  if (isUnknown && found.similarTopic !== undefined)
    throw new UsageError(`the code does not use the topic ${topic}. Did you mean ${found.similarTopic}?`);
  printError(
    location === undefined
      ? source
      : `${source} (${join(values.workspace, location.path)}:${location.line + 1})`,
  );
  for (const note of notes) printError(`note: ${note}`);
  if (text.value === '{}') suggestCluster(values);
  const others = typeNames.filter((name) => name !== typeName);
  if (values.type === undefined && others.length > 0)
    printError(
      `To select another message type, add --type with one of: ${others.map(quoteArgument).join(', ')}`,
    );
  await writeStdout(`${line}\n`);
  return 0;
}
