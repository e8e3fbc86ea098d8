/** Formats the status of a cluster for the command line. */

import { englishLocalizer } from '../../../base/localizer.ts';
import { formatSize } from '../../../base/text/formatSize.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import { formatFault } from '../../../formats/faults/faultSyntax.ts';
import type { NetworkFault } from '../../broker/faultInjectingNetwork.ts';
import { describeLosses, listLimitLines } from '../../diagnosis/describeLimitStatus.ts';
import type { MemoryStatus, StatusResponse } from '../control.ts';

export function formatStatus(status: Pick<StatusResponse, 'nodes' | 'memory' | 'schemaRegistry'>): string {
  const nodes = status.nodes.map(({ nodeId, port, state, networkFault, faults = [] }) => {
    const networkFaults = networkFault === undefined ? [] : [formatNetworkFault(networkFault)];
    const requestFaults = faults.length === 0 ? [] : [`faults: ${faults.map(formatFault).join(', ')}`];
    return [`broker ${nodeId} 127.0.0.1:${port} ${state}`, ...networkFaults, ...requestFaults].join(' ');
  });
  const { logBytes, residentBytes, limitBytes, heldBytes, droppedBytes, refusing } = status.memory;
  const memory = [
    `memory log=${logBytes} resident=${residentBytes}`,
    `limit=${limitBytes} held=${heldBytes} dropped=${droppedBytes} refusing=${refusing ? 'yes' : 'no'}`,
  ];
  const registry = status.schemaRegistry?.isUnavailable === true ? ['registry unavailable'] : [];
  return `${[...nodes.map(escapeUnprintable), ...registry, memory.join(' ')].join('\n')}\n${formatDiskUsage(status.memory)}${formatLimitNotes(status.memory)}`;
}

function formatLimitNotes(memory: MemoryStatus): string {
  const losses = (memory.trimmedTopics ?? []).flatMap((topic) => describeLosses(topic, englishLocalizer));
  return [...listLimitLines(memory), ...losses].map((line) => `note: ${escapeUnprintable(line)}\n`).join('');
}

/** Returns one line, or an empty string for a cluster in memory. */
function formatDiskUsage({ diskBytes, heldBytes, limitBytes, limitCause }: MemoryStatus): string {
  if (diskBytes === undefined) return '';
  const reason = limitCause === 'freeSpace' ? ' (the disk is almost full)' : '';
  const messages = `${formatSize(heldBytes)} of ${formatSize(limitBytes)}${reason}`;
  return `disk ${formatSize(diskBytes)} with all replicas; messages use ${messages}\n`;
}

function formatNetworkFault(fault: NetworkFault): string {
  return fault.kind === 'isolated' ? 'isolated' : `slow=${fault.delayMs}`;
}

/** Returns the object of `eddy status --format json`. */
export function toStatusJson({ isReady, nodes, schemaRegistry, memory, origin }: StatusResponse): object {
  const { url, isUnavailable } = schemaRegistry ?? {};
  return {
    ready: isReady,
    stored: origin === undefined ? null : !origin.isTemporary,
    brokers: nodes.map(({ nodeId, port, state, networkFault, faults = [] }) => ({
      id: nodeId,
      port,
      state,
      isolated: networkFault?.kind === 'isolated',
      delayMs: networkFault?.kind === 'slow' ? networkFault.delayMs : 0,
      faults: faults.map(formatFault),
    })),
    registry: url === undefined ? null : { url, available: isUnavailable !== true },
    memory,
  };
}
