/** What the table says of a fault: a row for each question, with KRaft's answer and ZooKeeper's. Pure. */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { FaultComparison, PanelStrings } from '../../src/dashboard/dashboardProtocol.ts';
import type { Numbers } from '../words.ts';

export interface Row {
  readonly name: string;
  readonly kraft: string;
  readonly zookeeper: string;
  /** The size of the cluster that the row is about, where a person chooses it. */
  readonly large?: number;
}

export function faultRows(played: FaultComparison, strings: PanelStrings, numbers: Numbers): readonly Row[] {
  const { fault, kraft, zookeeper, largeCluster, withoutLeader } = played;
  const { broker, wasController } = fault;
  const pending = kraft.isOver ? fillPlaceholders(strings.notBefore, broker) : strings.notYet;
  const after = (template: string, ms: number | null, ...values: readonly (string | number)[]): string =>
    ms === null ? pending : fillPlaceholders(template, numbers.elapsed(ms), ...values);
  const left = withoutLeader === 0 ? '' : `, ${fillPlaceholders(strings.withoutLeader, withoutLeader)}`;
  const reads = wasController ? strings.zookeeperReadsAll : strings.zookeeperReads;
  const controller: Row = {
    name: strings.rowController,
    kraft: after(strings.kraftElects, kraft.controllerMs, kraft.controller),
    zookeeper: after(strings.zookeeperElects, zookeeper.controllerMs),
  };
  return [
    {
      name: strings.rowDetection,
      kraft: after(strings.kraftDetects, kraft.detectedMs, broker),
      zookeeper: after(strings.zookeeperDetects, zookeeper.detectedMs, broker),
    },
    ...(wasController ? [controller] : []),
    {
      name: strings.rowReads,
      kraft: strings.kraftReads,
      zookeeper: fillPlaceholders(reads, numbers.count(zookeeper.initialReads), broker),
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
      kraft: after(strings.leadersAfter, kraft.leadersMs) + left,
      zookeeper: after(strings.leadersAfter, zookeeper.leadersMs) + left,
    },
    {
      name: strings.rowLarge,
      kraft: strings.kraftLarge,
      zookeeper: fillPlaceholders(
        strings.zookeeperLarge,
        numbers.count(largeCluster.reads),
        about(largeCluster.ms, numbers),
      ),
      large: largeCluster.partitions,
    },
  ];
}

export function outageRows(strings: PanelStrings): readonly Row[] {
  return [
    { name: strings.rowMessages, kraft: strings.kraftWithoutZookeeper, zookeeper: strings.goneMessages },
    { name: strings.rowElections, kraft: strings.kraftStops, zookeeper: strings.goneElections },
  ];
}

/** No tenths where they would say more than a model can, and no line between a number and its unit. */
function about(ms: number, numbers: Numbers): string {
  return (ms < 10_000 ? numbers.elapsed(ms) : numbers.seconds(ms / 1_000)).replaceAll(' ', '\u00a0');
}
