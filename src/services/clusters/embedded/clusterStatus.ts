/** The status of the local cluster, and its presentation in the status bar. Pure. */

import { describeFullCluster } from '../../../base/kafka/limitStatus.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterSecurity } from '../../../client/model.ts';
import type { NodeStatus, RegistryStatus, UsageStatus } from '../../../cluster/server/control.ts';
import type { SavedCluster } from '../../savedClusters/savedCluster.ts';
import type { AttachedCluster } from './attachedClusterMonitor.ts';
import type { ServiceStatus } from './clusterControl.ts';
import { formatMemoryUsage } from './describeUsage.ts';
import type { ClusterFailure } from './embeddedCluster.ts';
import { hasFault } from './hasFault.ts';
import { hasRunningMajority } from './majority.ts';
import type { SavedData } from './savedData.ts';

/** The reason why the last start could not open a port. */
export interface PortConflict {
  readonly port: number;
  /** The program that uses the port. Undefined if the system has denied the port. */
  readonly owner?: string;
  /** Complete sentences for the user. */
  readonly explanation: string;
  /** True if the cluster file needs exactly this port. */
  readonly isFixed: boolean;
  /** The Kafka cluster that runs on the port, and the credentials that it has accepted. */
  readonly cluster?: AttachedCluster & { readonly security: ClusterSecurity };
  /** True if `cluster` is Eddy on this machine, typically in another window. */
  readonly isLocalEddy?: boolean;
}

export interface StoppedStatus {
  readonly kind: 'stopped';
  readonly savedData?: SavedData | undefined;
  readonly conflict?: PortConflict | undefined;
}

export type ClusterStatus =
  | StoppedStatus
  | { readonly kind: 'starting' }
  | {
      readonly kind: 'running';
      readonly isTemporary?: boolean;
      readonly bootstrapServers: readonly string[];
      readonly nodes: readonly NodeStatus[];
      readonly memory: UsageStatus | undefined;
      /** Omitted if the registry is disabled in the settings. */
      readonly schemaRegistry?: RegistryStatus;
    }
  /** A cluster that another process runs: another window, or a Kafka broker on the configured port. */
  | (AttachedCluster & {
      readonly kind: 'attached';
      /** Only an Eddy cluster reports its nodes. */
      readonly services?: ServiceStatus | undefined;
      /** This window's saved data. */
      readonly savedData?: SavedData | undefined;
    })
  /** The attached cluster has been stopped by its owner. */
  | { readonly kind: 'gone'; readonly owner: string }
  | ClusterFailure;

/** Returns no nodes unless an Eddy cluster runs in this window or is attached. */
export function getServiceStatus(status: ClusterStatus): ServiceStatus {
  if (status.kind === 'running') return status;
  return (status.kind === 'attached' && status.services) || { nodes: [] };
}

export interface StatusBarView {
  readonly text: string;
  readonly tooltip: string;
  readonly severity: 'none' | 'warning' | 'error';
}

export function statusBarView(status: ClusterStatus, l10n: Localizer): StatusBarView {
  switch (status.kind) {
    case 'stopped':
      return plainView(
        '$(circle-slash) Kafka',
        l10n.t('Eddy: The Kafka cluster is not running. Select to start it.'),
      );
    case 'starting':
      return plainView('$(loading~spin) Kafka', l10n.t('Eddy: Starting the Kafka cluster…'));
    case 'attached':
      return attachedView(status, l10n);
    case 'gone':
      return {
        text: '$(debug-disconnect) Kafka',
        tooltip: l10n.t(
          'Eddy: The Kafka cluster run by {0} has stopped. Select to start one in this window.',
          status.owner,
        ),
        severity: 'warning',
      };
    case 'running':
      return runningView(status, l10n);
    case 'failed':
      return {
        text: '$(error) Kafka',
        tooltip: l10n.t('Eddy: The Kafka cluster failed: {0}. Select to restart it.', status.reason),
        severity: 'error',
      };
  }
}

/**
 * Returns the status bar item for a saved remote cluster. While a remote cluster is selected, the status bar
 * does not show the embedded cluster.
 */
export function remoteStatusBarView(
  { name, readOnly, bootstrapServers }: SavedCluster,
  l10n: Localizer,
): StatusBarView {
  const servers = bootstrapServers.join(',');
  return readOnly
    ? plainView(
        `$(lock) ${name}`,
        l10n.t('Eddy: Connected to {0} at {1} (read-only). Select to switch clusters.', name, servers),
      )
    : plainView(
        `$(remote) ${name}`,
        l10n.t('Eddy: Connected to {0} at {1}. Select to switch clusters.', name, servers),
      );
}

function plainView(text: string, tooltip: string): StatusBarView {
  return { text, tooltip, severity: 'none' };
}

interface RunningCluster extends ServiceStatus {
  readonly bootstrapServers: readonly string[];
  readonly memory?: UsageStatus | undefined;
}

function attachedView(
  {
    owner,
    bootstrapServers,
    services = { nodes: [] },
  }: Extract<ClusterStatus, { readonly kind: 'attached' }>,
  l10n: Localizer,
): StatusBarView {
  const servers = bootstrapServers.join(',');
  const tooltip = l10n.t('Eddy: Attached to the Kafka cluster at {1}, run by {0}', owner, servers);
  const { nodes, schemaRegistry } = services;
  const view = runningView({ nodes, schemaRegistry, bootstrapServers }, l10n);
  return view.severity === 'none'
    ? plainView('$(plug) Kafka', tooltip)
    : { ...view, tooltip: `${tooltip}\n${view.tooltip}` };
}

function runningView(
  { nodes, bootstrapServers, memory, schemaRegistry }: RunningCluster,
  l10n: Localizer,
): StatusBarView {
  const runningCount = nodes.filter((node) => node.state === 'running').length;
  const isRegistryUnavailable = schemaRegistry?.isUnavailable === true;
  const faultyCount = nodes.filter(hasFault).length;
  const servers = bootstrapServers.join(',');
  const tooltip = [
    l10n.t('Eddy: {0} of {1} brokers running at {2}', runningCount, nodes.length, servers),
    ...(runningCount === 0 || hasRunningMajority(nodes)
      ? []
      : [l10n.t('No majority: no leader can be elected')]),
    ...(faultyCount === 0 ? [] : [l10n.t('Brokers with injected faults: {0}', faultyCount)]),
    ...(isRegistryUnavailable ? [l10n.t('Schema registry made unavailable')] : []),
    ...(memory === undefined ? [] : [formatMemoryUsage(memory, l10n)]),
    ...(memory?.full === undefined ? [] : [describeFullCluster(memory.full, 'editor', l10n)]),
  ].join('\n');
  if (runningCount < nodes.length) {
    const text = l10n.t('Kafka: {0} of {1} brokers', runningCount, nodes.length);
    return { text: `$(warning) ${text}`, tooltip, severity: 'warning' };
  }
  if (memory?.full !== undefined)
    return { text: `$(warning) ${l10n.t('Kafka: writes rejected')}`, tooltip, severity: 'warning' };
  if (faultyCount > 0) {
    const text =
      faultyCount === 1 ? l10n.t('Kafka: 1 faulty broker') : l10n.t('Kafka: {0} faulty brokers', faultyCount);
    return { text: `$(warning) ${text}`, tooltip, severity: 'warning' };
  }
  if (isRegistryUnavailable)
    return { text: `$(warning) ${l10n.t('Kafka: registry unavailable')}`, tooltip, severity: 'warning' };
  const text = runningCount === 1 ? l10n.t('Kafka: 1 broker') : l10n.t('Kafka: {0} brokers', runningCount);
  return plainView(`$(server) ${text}`, tooltip);
}
