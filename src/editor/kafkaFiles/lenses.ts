/**
 * Builds the titles and commands of the code lenses above a block, as a pure function of the block and its
 * run state. `lensProvider.ts` passes them to VS Code.
 */

import type { Localizer } from '../../base/localizer.ts';
import { findAccidentalContent } from '../../formats/kafkaFile/findProblems.ts';
import type { KafkaFileBlock } from '../../formats/kafkaFile/syntax.ts';
import { findPragma, findProperty } from '../../formats/kafkaFile/syntax.ts';
import { readInterval } from '../../formats/kafkaFile/values.ts';
import { inlineRows } from '../../formats/kafkaFile/variables/rows.ts';
import type { CommandId } from '../../views/commands/table.ts';
import type { MessagesStart } from '../../views/dashboard/dashboardProtocol.ts';
import type { BlockReference } from '../common/blocks.ts';

export type ConsumerState = 'stopped' | 'starting' | 'running' | 'stopping';

export interface ProducerState {
  readonly sending: boolean;
  /** The number of messages that the running schedule has sent. Undefined if no schedule is running. */
  readonly scheduledCount: number | undefined;
  /** A summary of the partitions and offsets of the last published messages. */
  readonly lastResult: string | undefined;
  readonly messagesLocation?: (MessagesStart & { readonly topic: string }) | undefined;
}

export const idleProducerState: ProducerState = {
  sending: false,
  scheduledCount: undefined,
  lastResult: undefined,
};

export interface BlockState {
  readonly producer: ProducerState;
  readonly consumer: ConsumerState;
  /** The name of the connected cluster. Undefined if there is none. */
  readonly cluster: string | undefined;
  /** Set if that cluster is remote. The lenses that write then name it. */
  readonly remoteName?: string | undefined;
  /** The cluster that the block requires, if it differs from the connected one. */
  readonly otherCluster?: string | undefined;
  /** The number of rows in the data file of the `-- @messages:` directive. */
  readonly rowsInFile?: number | undefined;
}

export interface Lens {
  readonly title: string;
  readonly tooltip: string;
  /** Empty for a lens that only shows text. */
  readonly command: CommandId | '';
  readonly arguments: readonly unknown[];
}

export function createBlockLenses(
  block: KafkaFileBlock,
  reference: BlockReference,
  state: BlockState,
  l10n: Localizer,
): readonly Lens[] {
  const actionLenses =
    block.kind === 'producer'
      ? producerLenses(block, reference, state, l10n)
      : consumerLenses(block, reference, state, l10n);
  return [...actionLenses, clusterLens(state, l10n)];
}

function producerLenses(
  block: KafkaFileBlock,
  reference: BlockReference,
  { producer, cluster, remoteName, rowsInFile }: BlockState,
  l10n: Localizer,
): readonly Lens[] {
  if (producer.sending) {
    return [lens(`$(sync~spin) ${l10n.t('Publishing…')}`, '', '')];
  }
  const topic = topicLabel(block, l10n);
  const target = cluster === undefined ? topic : l10n.t('{0} on {1}', topic, cluster);
  const publishLens = (icon: string, title: string, count: number) =>
    lens(`$(${icon}) ${title}`, l10n.t('Publish to {0}', target), 'eddy.kafkaFile.produce', reference, count);
  const publishLenses = [
    publishLens('run', publishTitle(1, remoteName, l10n), 1),
    publishLens('run-all', publishTitle(10, remoteName, l10n), 10),
    lens(
      `${publishTitle(undefined, remoteName, l10n)}…`,
      l10n.t('Select how many messages to publish to {0}', target),
      'eddy.kafkaFile.produceMany',
      reference,
    ),
  ];
  return [
    ...strayTextLens(block, reference, l10n),
    ...(findPragma(block, 'messages') === undefined
      ? publishLenses
      : [publishLens('run-all', publishTitle(rowsInFile ?? inlineRows(block)?.length, remoteName, l10n), 1)]),
    ...scheduleLens(block, reference, { producer, remoteName }, l10n),
    ...resultLens(producer, l10n),
  ];
}

/** Returns a warning lens if the message contains text that the user probably did not intend to send. */
function strayTextLens(block: KafkaFileBlock, reference: BlockReference, l10n: Localizer): readonly Lens[] {
  const text = findAccidentalContent(block)[0]?.values[0];
  if (text === undefined) return [];
  const title = `$(warning) ${l10n.t('Message includes "{0}"', text)}`;
  return [lens(title, l10n.t('Go to the line'), 'eddy.kafkaFile.showMistake', reference)];
}

/** @param count undefined if the lens prompts for it, or if the rows cannot be read */
function publishTitle(count: number | undefined, remoteName: string | undefined, l10n: Localizer): string {
  if (remoteName !== undefined) {
    if (!count) return l10n.t('Publish messages to {0}', remoteName);
    if (count === 1) return l10n.t('Publish to {0}', remoteName);
    return l10n.t('Publish {0} to {1}', count.toLocaleString('en'), remoteName);
  }
  if (!count) return l10n.t('Publish messages');
  return count === 1 ? l10n.t('Publish message') : l10n.t('Publish {0} messages', count.toLocaleString('en'));
}

function resultLens({ lastResult, messagesLocation }: ProducerState, l10n: Localizer): readonly Lens[] {
  if (lastResult === undefined) return [];
  const logLens = lens(
    `$(send) ${lastResult}`,
    l10n.t('Show published messages'),
    'eddy.kafkaFile.showProducerLog',
  );
  return messagesLocation === undefined
    ? [logLens]
    : [
        logLens,
        lens(l10n.t('Open in Messages'), messagesLocation.topic, 'eddy.panel.open', {
          view: 'messages',
          ...messagesLocation,
        }),
      ];
}

function scheduleLens(
  block: KafkaFileBlock,
  reference: BlockReference,
  { producer: { scheduledCount }, remoteName }: Pick<BlockState, 'producer' | 'remoteName'>,
  l10n: Localizer,
): readonly Lens[] {
  const intervalText = findProperty(block, 'every')?.value.text;
  if (scheduledCount !== undefined) {
    const title = l10n.t(
      'Stop scheduled producer (every {0}, {1} sent)',
      intervalText ?? '?',
      scheduledCount,
    );
    return [lens(`$(debug-stop) ${title}`, '', 'eddy.kafkaFile.stopSchedule', reference)];
  }
  if (intervalText === undefined) {
    return [];
  }
  const startTitle =
    remoteName === undefined
      ? l10n.t('Start scheduled producer (every {0})', intervalText)
      : l10n.t('Publish to {0} every {1}', remoteName, intervalText);
  const title =
    'problem' in readInterval(intervalText)
      ? `$(warning) ${l10n.t('Start scheduled producer (every {0}?)', intervalText)}`
      : `$(watch) ${startTitle}`;
  return [
    lens(
      title,
      l10n.t('Publish one message per interval until you stop it'),
      'eddy.kafkaFile.startSchedule',
      reference,
    ),
  ];
}

function consumerLenses(
  block: KafkaFileBlock,
  reference: BlockReference,
  { consumer, cluster, remoteName }: BlockState,
  l10n: Localizer,
): readonly Lens[] {
  switch (consumer) {
    case 'starting':
      return [lens(`$(sync~spin) ${l10n.t('Starting…')}`, '', '')];
    case 'stopping':
      return [lens(`$(sync~spin) ${l10n.t('Stopping…')}`, '', '')];
    case 'running':
      return [
        lens(`$(debug-stop) ${l10n.t('Stop consumer')}`, '', 'eddy.kafkaFile.stopConsumer', reference),
        lens(l10n.t('Show messages'), '', 'eddy.kafkaFile.showConsumer', reference),
      ];
    case 'stopped': {
      const topic = topicLabel(block, l10n);
      const target = cluster === undefined ? topic : l10n.t('{0} on {1}', topic, cluster);
      const tooltip = l10n.t('Show messages from {0} in an editor to the side', target);
      const title =
        remoteName === undefined ? l10n.t('Start consumer') : l10n.t('Start consumer on {0}', remoteName);
      return [lens(`$(debug-start) ${title}`, tooltip, 'eddy.kafkaFile.startConsumer', reference)];
    }
  }
}

function clusterLens({ cluster, otherCluster }: BlockState, l10n: Localizer): Lens {
  if (otherCluster !== undefined) {
    return lens(
      `$(lock) ${l10n.t('Runs only on {0}', otherCluster)}`,
      l10n.t('Open Cluster Menu'),
      'eddy.cluster.menu',
    );
  }
  return cluster === undefined
    ? lens(
        `$(circle-slash) ${l10n.t('Cluster not running: start it')}`,
        l10n.t('Start the Kafka cluster'),
        'eddy.cluster.start',
      )
    : lens(`$(server) ${cluster}`, l10n.t('Cluster used by this block'), 'eddy.cluster.menu');
}

function topicLabel(block: KafkaFileBlock, l10n: Localizer): string {
  const topic = findProperty(block, 'topic')?.value.text ?? '';
  return topic === '' ? l10n.t('the topic') : topic;
}

function lens(title: string, tooltip: string, command: CommandId | '', ...values: readonly unknown[]): Lens {
  return { title, tooltip, command, arguments: values };
}
