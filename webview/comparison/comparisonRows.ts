/** Builds the rows of the comparison table. Each row describes one aspect under KRaft and under ZooKeeper. */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, FaultComparison } from '../../src/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format.ts';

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
  strings: DashboardStrings,
  numbers: NumberFormatter,
): readonly ComparisonRow[] {
  const { fault, kraft, zookeeper, largeCluster, withoutLeader } = comparison;
  const { broker, wasController } = fault;
  const pendingText = kraft.isOver ? fillPlaceholders(strings.notBefore, broker) : strings.notYet;
  const formatAfter = (
    template: string,
    ms: number | null,
    ...values: readonly (string | number)[]
  ): string => (ms === null ? pendingText : fillPlaceholders(template, numbers.elapsed(ms), ...values));
  const leaderlessSuffix =
    withoutLeader === 0 ? '' : `, ${fillPlaceholders(strings.withoutLeader, withoutLeader)}`;
  const readsTemplate = wasController ? strings.zookeeperReadsAll : strings.zookeeperReads;
  const controllerRow: ComparisonRow = {
    name: strings.rowController,
    kraft: formatAfter(strings.kraftElects, kraft.controllerMs, kraft.controller),
    zookeeper: formatAfter(strings.zookeeperElects, zookeeper.controllerMs),
  };
  return [
    {
      name: strings.rowDetection,
      kraft: formatAfter(strings.kraftDetects, kraft.detectedMs, broker),
      zookeeper: formatAfter(strings.zookeeperDetects, zookeeper.detectedMs, broker),
    },
    ...(wasController ? [controllerRow] : []),
    {
      name: strings.rowReads,
      kraft: strings.kraftReads,
      zookeeper: fillPlaceholders(readsTemplate, numbers.count(zookeeper.initialReads), broker),
    },
    {
      name: strings.rowChanges,
      kraft: strings.kraftChanges,
      zookeeper: fillPlaceholders(
        strings.zookeeperChanges,
        numbers.count(zookeeper.writes),
        numbers.count(zookeeper.brokerRequests),
      ),
    },
    {
      name: strings.rowLeaders,
      kraft: formatAfter(strings.leadersAfter, kraft.leadersMs) + leaderlessSuffix,
      zookeeper: formatAfter(strings.leadersAfter, zookeeper.leadersMs) + leaderlessSuffix,
    },
    {
      name: strings.rowLarge,
      kraft: strings.kraftLarge,
      zookeeper: fillPlaceholders(
        strings.zookeeperLarge,
        numbers.count(largeCluster.reads),
        formatApproximateDuration(largeCluster.ms, numbers),
      ),
      partitionCount: largeCluster.partitions,
    },
  ];
}

export function buildOutageRows(strings: DashboardStrings): readonly ComparisonRow[] {
  return [
    { name: strings.rowMessages, kraft: strings.kraftWithoutZookeeper, zookeeper: strings.outageMessages },
    { name: strings.rowElections, kraft: strings.kraftStops, zookeeper: strings.outageElections },
  ];
}

/**
 * Formats a duration with a non-breaking space. Long durations have no decimals, because the model is not
 * that precise.
 */
function formatApproximateDuration(ms: number, numbers: NumberFormatter): string {
  return (ms < 10_000 ? numbers.elapsed(ms) : numbers.seconds(ms / 1_000)).replaceAll(' ', '\u00a0');
}
