/** Builds the rows of the comparison table. Each row describes one aspect under KRaft and under ZooKeeper. */
import * as l10n from '@vscode/l10n';
import type { FaultComparison } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';

export interface ComparisonRow {
  readonly name: string;
  readonly kraft: string;
  readonly zookeeper: string;
  /**
   * The partition count of the hypothetical large cluster. Set only on the row in which the user can change
   * this count.
   */
  readonly partitionCount?: number;
}

export function buildFaultRows(
  comparison: FaultComparison,
  numbers: NumberFormatter,
): readonly ComparisonRow[] {
  const { fault, kraft, zookeeper, largeCluster, withoutLeader } = comparison;
  const { broker, wasController } = fault;
  const pendingText = kraft.isOver ? l10n.t('Only after broker {0} came back', broker) : l10n.t('Not yet');
  const formatAfter = (ms: number | null, describe: (time: string) => string): string =>
    ms === null ? pendingText : describe(numbers.elapsed(ms));
  const leaderlessSuffix =
    withoutLeader === 0 ? '' : `, ${l10n.t('partitions without a leader: {0}', withoutLeader)}`;
  const reads = numbers.count(zookeeper.initialReads);
  const initialReads = wasController
    ? l10n.t('{0} znodes: all brokers, topics, and partitions.', reads)
    : l10n.t('{0} znodes: the other brokers, and the partitions that broker {1} led.', reads, broker);
  const formatLeaders = (ms: number | null): string =>
    formatAfter(ms, (time) => l10n.t('After {0}', time)) + leaderlessSuffix;
  const controllerRow: ComparisonRow = {
    name: l10n.t('New controller'),
    kraft: formatAfter(kraft.controllerMs, (time) =>
      l10n.t('After {0}, the voters elected broker {1}.', time, kraft.controller),
    ),
    zookeeper: formatAfter(zookeeper.controllerMs, (time) =>
      l10n.t('After {0}, the first broker that creates /controller becomes the controller.', time),
    ),
  };
  return [
    {
      name: l10n.t('Detection'),
      kraft: formatAfter(kraft.detectedMs, (time) =>
        l10n.t('After {0}, the controller fenced broker {1}.', time, broker),
      ),
      zookeeper: formatAfter(zookeeper.detectedMs, (time) =>
        l10n.t('After {0}, the ZooKeeper session of broker {1} ends.', time, broker),
      ),
    },
    ...(wasController ? [controllerRow] : []),
    {
      name: l10n.t('Initial reads'),
      kraft: l10n.t('None. The controller already has the metadata log.'),
      zookeeper: initialReads,
    },
    {
      name: l10n.t('Changes'),
      kraft: l10n.t('Records in the metadata log, which all brokers fetch.'),
      zookeeper: l10n.t(
        'Writes to ZooKeeper: {0}, requests to brokers: {1}',
        numbers.count(zookeeper.writes),
        numbers.count(zookeeper.brokerRequests),
      ),
    },
    {
      name: l10n.t('New leaders'),
      kraft: formatLeaders(kraft.leadersMs),
      zookeeper: formatLeaders(zookeeper.leadersMs),
    },
    {
      name: l10n.t('Large cluster'),
      kraft: l10n.t('A new controller still needs no initial reads.'),
      zookeeper: l10n.t(
        'A new controller reads {0} znodes first: about {1}.',
        numbers.count(largeCluster.reads),
        formatApproximateDuration(largeCluster.ms, numbers),
      ),
      partitionCount: largeCluster.partitions,
    },
  ];
}

export function buildOutageRows(): readonly ComparisonRow[] {
  return [
    {
      name: l10n.t('Messages'),
      kraft: l10n.t('Not affected.'),
      zookeeper: l10n.t('Leaders still accept and return messages.'),
    },
    {
      name: l10n.t('Elections'),
      kraft: l10n.t('Not affected. Elections stop only without a majority of voters.'),
      zookeeper: l10n.t('No new leaders, ISR changes, or topics until ZooKeeper is back.'),
    },
  ];
}

/**
 * Formats a duration with a non-breaking space. Long durations have no decimals, because the model is not
 * that precise.
 */
function formatApproximateDuration(ms: number, numbers: NumberFormatter): string {
  return (ms < 10_000 ? numbers.elapsed(ms) : numbers.seconds(ms / 1_000)).replaceAll(' ', '\u00a0');
}
