/** The connection to one cluster, which the views and the commands share. */
import * as vscode from 'vscode';
import type { ClusterService } from '../../client/clusterService.ts';
import type { StartPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import type { ClusterProfile } from '../../client/model.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';

export const embeddedId = 'embedded';

export interface ClusterConnection {
  /**
   * Each connection has its own service. When the cluster restarts, the old service is closed and a new one
   * is created.
   */
  readonly service: ClusterService;
  /**
   * Starts a practice consumer: a real group member that uses the Kafka protocol. It lets users watch
   * consumer lag without writing an application.
   */
  readonly startPracticeConsumer: StartPracticeConsumer;
  /** The cluster's schema registry, if it has one. */
  readonly registry?: RegistryAdmin | undefined;
}

/** A temporary connection. The caller must close it. */
export interface BorrowedService extends Pick<ClusterConnection, 'service' | 'registry'> {
  close(): Promise<void>;
}

/** The message for a request on a connection that has ended. The client uses the same text. */
export function closedReason({ name, isRemote }: ClusterProfile): string {
  const { t } = vscode.l10n;
  if (isRemote)
    return t('The connection to {0} ended, because you switched, edited, or removed the cluster.', name);
  return t('The cluster was stopped, restarted, detached, or restored from a snapshot. Try again.');
}
