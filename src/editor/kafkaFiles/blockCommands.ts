/** The commands that run the blocks of a `.kafka` file, or publish the text of an editor. */
import * as vscode from 'vscode';
import type { RegistrationHint } from '../../client/schemas/encoder.ts';
import type { CommandCluster } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import type { TargetOf } from '../commands/targets.ts';
import { input, toInputError } from '../common/quickInputs.ts';
import { registerSchema } from '../schemas/encoders.ts';
import type { Consumers } from './consumers.ts';
import type { LensOwner } from './lensOwner.ts';
import { openNewKafkaFile } from './newKafkaFile.ts';
import type { Producers } from './producers.ts';
import { type PublishServices, produceFile, produceSelection } from './produceSelection.ts';
import type { SchemaChecks } from './schemaChecks.ts';

const maxMessageCount = 100_000;

interface BlockFeatures {
  readonly producers: Producers;
  readonly consumers: Consumers;
  readonly lensOwner: LensOwner;
  readonly schemaChecks: SchemaChecks;
}

export function blockCommands(
  { producers, consumers, lensOwner, schemaChecks }: BlockFeatures,
  publishing: Omit<PublishServices, 'cluster'>,
) {
  const { failures, payloads } = publishing;
  return {
    'eddy.kafkaFile.registerSchema': (cluster, schema) =>
      registerSchema(cluster, schema as RegistrationHint).finally(schemaChecks.recheckAll),
    'eddy.kafkaFile.openSchema': (cluster, start, side) =>
      schemaChecks.openSchema(start, side, () => cluster.connect()),
    'eddy.kafkaFile.produce': (cluster, block, _reference, count) =>
      producers.produce(cluster, block, toMessageCount(count)),
    'eddy.kafkaFile.produceMany': (cluster, block) => producers.produce(cluster, block, promptForCount),
    'eddy.kafkaFile.showMistake': (block) => producers.revealStrayText(block),
    'eddy.kafkaFile.startSchedule': (cluster, block) => producers.startSchedule(cluster, block),
    'eddy.kafkaFile.stopSchedule': (block) => producers.stopSchedule(block),
    'eddy.kafkaFile.startConsumer': (cluster, block) => consumers.start(cluster, block),
    'eddy.kafkaFile.stopConsumer': (block) => consumers.stop(block),
    'eddy.kafkaFile.showConsumer': (block) => consumers.show(block),
    'eddy.kafkaFile.runBlock': (cluster, target) => runBlock(cluster, producers, consumers, target),
    'eddy.kafkaFile.stopAll': async () =>
      void (await Promise.all([producers.stopAll(), consumers.stopAll()])),
    'eddy.kafkaFile.showProducerLog': () => producers.showLog(),
    'eddy.kafkaFile.chooseLenses': () => lensOwner.prompt(),
    async 'eddy.kafkaFile.createTopic'(cluster, name) {
      if (typeof name === 'string') await failures.createTopic(cluster, name);
    },
    'eddy.topic.newKafkaFile': ({ service, registry, topic }) =>
      openNewKafkaFile({ service, registry, payloads }, topic),
    'eddy.produceSelection': (cluster) => produceSelection({ ...publishing, cluster }),
    'eddy.produceFile': (cluster, resource) => produceFile({ ...publishing, cluster }, resource),
    'eddy.produceFileAgain': (cluster, resource) =>
      produceFile({ ...publishing, cluster }, resource, { repeats: true }),
  } satisfies Handlers;
}

/** Publishes the PRODUCER block at the cursor, or starts or stops the CONSUMER block there. */
async function runBlock(
  cluster: CommandCluster,
  producers: Producers,
  consumers: Consumers,
  { block, reference }: TargetOf<'blockAtCursor'>,
): Promise<void> {
  if (block.kind === 'producer') {
    await producers.produce(cluster, reference, 1);
  } else if (consumers.state(reference) === 'stopped') {
    await consumers.start(cluster, reference);
  } else {
    await consumers.stop(reference);
  }
}

async function promptForCount(): Promise<number | undefined> {
  const entered = await input({
    title: vscode.l10n.t('Publish messages'),
    prompt: vscode.l10n.t('Number of messages. Template values are generated for each message.'),
    value: '100',
    returnsToEditor: true,
    validate: (text) =>
      isValidCount(Number(text))
        ? undefined
        : toInputError(vscode.l10n.t('Enter a number from 1 to {0}.', maxMessageCount)),
  });
  return entered === undefined ? undefined : toMessageCount(Number(entered));
}

function isValidCount(count: number): boolean {
  return Number.isInteger(count) && count >= 1 && count <= maxMessageCount;
}

function toMessageCount(count: unknown): number {
  return typeof count === 'number' && isValidCount(count) ? count : 1;
}
