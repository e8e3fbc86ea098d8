/** Creates the connection that the views use. For a read-only cluster, the connection rejects all changes. */
import * as vscode from 'vscode';
import { ClusterClient } from '../../client/clusterClient.ts';
import { startPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import { localError } from '../../client/errors.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { readOnlyService } from '../../client/readOnly.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';
import { readOnlyReason } from '../commands/checkWritable.ts';
import type { ClusterConnection } from './clusterAccess.ts';

export function createConnection(profile: ClusterProfile, hasMajority?: () => boolean): ClusterConnection {
  const service = new ClusterClient({ profile, ...(hasMajority && { hasMajority }) });
  const readOnlyMessage = profile.readOnly === true ? readOnlyReason(profile.name) : undefined;
  const registry = profile.schemaRegistry && new RegistryClient(profile.schemaRegistry, readOnlyMessage);
  if (readOnlyMessage === undefined) return { service, registry, startPracticeConsumer };
  return {
    service: readOnlyService(service, readOnlyMessage),
    registry,
    startPracticeConsumer: () => {
      throw localError(
        'READ_ONLY',
        vscode.l10n.t('{0} is read-only, so you cannot join its consumer groups.', profile.name),
      );
    },
  };
}
