/** Formats the status of a cluster for the command line. */

import { describeFullCluster } from '../../../base/kafka/limitStatus.ts';
import { formatSize } from '../../../base/text/formatSize.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import { formatFault } from '../../../formats/faults/faultSyntax.ts';
import type { NetworkFault } from '../../broker/faultInjectingNetwork.ts';
import type { StatusResponse, UsageStatus } from '../control.ts';

export function formatStatus(status: Pick<StatusResponse, 'nodes' | 'memory' | 'schemaRegistry'>): string {
  const nodes = status.nodes.map(({ nodeId, port, state, networkFault, faults = [] }) => {
    const networkFaults = networkFault === undefined ? [] : [formatNetworkFault(networkFault)];
    const requestFaults = faults.length === 0 ? [] : [`faults: ${faults.map(formatFault).join(', ')}`];
    return [`broker ${nodeId} 127.0.0.1:${port} ${state}`, ...networkFaults, ...requestFaults].join(' ');
  });
  const { logBytes, residentBytes, limitBytes, heldBytes, full } = status.memory;
  const memory = [
    `memory log=${logBytes} resident=${residentBytes}`,
    `limit=${limitBytes} held=${heldBytes} refusing=${full === undefined ? 'no' : 'yes'}`,
  ];
  const registry = status.schemaRegistry?.isUnavailable === true ? ['registry unavailable'] : [];
  return `${[...nodes.map(escapeUnprintable), ...registry, memory.join(' ')].join('\n')}\n${formatDiskUsage(status.memory)}${formatLimitNotes(status.memory)}`;
}

function formatLimitNotes({ full }: UsageStatus): string {
  return full === undefined ? '' : `note: ${escapeUnprintable(describeFullCluster(full, 'cli'))}\n`;
}

/** Returns one line, or an empty string for a cluster without files. */
function formatDiskUsage(memory: UsageStatus): string {
  if (memory.diskBytes === undefined) return '';
  const { heldBytes, limitBytes } = memory.overflow ?? memory;
  const subject = memory.overflow === undefined ? 'messages' : 'messages beyond the memory limit';
  const usage = `${formatSize(heldBytes)} of ${formatSize(limitBytes)}`;
  return `disk ${formatSize(memory.diskBytes)} with all replicas; ${subject} use ${usage}\n`;
}

function formatNetworkFault(fault: NetworkFault): string {
  return fault.kind === 'isolated' ? 'isolated' : `slow=${fault.delayMs}`;
}

/** Returns the object of `eddy status --format json`. */
export function toStatusJson({ isReady, nodes, schemaRegistry, memory, origin }: StatusResponse): object {
  const { url, isUnavailable } = schemaRegistry ?? {};
  const { full, ...usage } = memory;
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
    memory: {
      ...usage,
      refusing: full !== undefined,
      rejectionReasons: full === undefined ? [] : [describeFullCluster(full, 'cli')],
    },
  };
}
