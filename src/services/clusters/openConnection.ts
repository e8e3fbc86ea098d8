/** Opens the connection that the views use. For a read-only cluster, the connection rejects all changes. */
import { ClusterClient } from '../../client/clusterClient.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { type StartPracticeConsumer, startPracticeConsumer } from '../../client/consume/practiceConsumer.ts';
import { localError } from '../../client/errors.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';

export interface OpenConnection {
  readonly service: ClusterService;
  readonly startPracticeConsumer: StartPracticeConsumer;
  readonly registry: RegistryClient | undefined;
}

interface OpenConnectionOptions {
  /** The error messages for a rejected write, a rejected practice consumer, and a closed connection. */
  readonly reasons: { readonly write: string; readonly join: string; readonly closed?: string };
  /** If set, the registry rejects changes with this message, even if the cluster accepts them. */
  readonly registryReadOnlyReason?: string | undefined;
  readonly hasMajority?: (() => boolean) | undefined;
}

export function openConnection(
  profile: ClusterProfile,
  { reasons, registryReadOnlyReason, hasMajority }: OpenConnectionOptions,
): OpenConnection {
  const clientProfile = profile.readOnly ? { ...profile, readOnlyReason: reasons.write } : profile;
  const service = new ClusterClient({
    profile: clientProfile,
    closedReason: reasons.closed,
    ...(hasMajority && { hasMajority }),
  });
  const registryReason = profile.readOnly ? reasons.write : registryReadOnlyReason;
  const registry =
    profile.schemaRegistry &&
    new RegistryClient(profile.schemaRegistry, registryReason, () => service.requireOpen());
  if (!profile.readOnly) return { service, registry, startPracticeConsumer };
  return {
    service,
    registry,
    startPracticeConsumer: () => {
      throw localError('READ_ONLY', reasons.join);
    },
  };
}
