/**
 * Gives a cluster the topics, schemas and ACLs of a cluster file. None of them is deleted, but a changed
 * config can delete messages. A second plan for the same file has no changes.
 */

import { mapConcurrently } from '../../base/async/mapConcurrently.ts';
import { errorMessage } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { requireDone } from '../../client/actionResult.ts';
import { getRegistrationStatus } from '../../client/schemas/registrationStatus.ts';
import { resolveSource, VersionRegistrar } from '../../client/schemas/versionRegistrar.ts';
import { type ConfigPlan, executeConfigChange, validateConfigChange } from '../admin/configChange.ts';
import { executeTopicChange, validateTopicChange } from '../admin/topicChange.ts';
import type { ClusterFile } from './clusterFile.ts';
import {
  ApplyError,
  type ClusterChange,
  type ClusterPlan,
  formatChange,
  type TargetCluster,
} from './clusterPlan.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { planAcls } from './planAcls.ts';
import { planSchemas } from './planSchemas.ts';
import { planTopics } from './planTopics.ts';

const maxConcurrentChanges = 20;
const maxListedChanges = 10;
/** The partition count or replication factor that selects the cluster's default (KIP-464). */
const clusterDefault = -1;

/**
 * Compares the file with the cluster. It changes nothing.
 * @param applied the content that was last applied to this cluster. The topic configs that were removed from
 * it are reset. Without it, the configs that the file omits are only noted, as another tool may own them.
 */
export async function planClusterFile(
  file: LoadedClusterFile,
  { service, registry, l10n = englishLocalizer }: TargetCluster,
  applied?: ClusterFile,
): Promise<ClusterPlan> {
  const plans = [
    ...(await planTopics(file.content, service, applied, l10n)),
    ...(await planSchemas(file, registry, l10n)),
    await planAcls(file.content, service, l10n),
  ];
  const changes = plans.flatMap((plan) => plan.changes);
  const notes = plans.flatMap((plan) => plan.notes);
  const isIncomplete = plans.some((plan) => plan.isIncomplete);
  return isIncomplete ? { changes, notes, isIncomplete } : { changes, notes };
}

/**
 * Checks that the cluster would accept the topic changes, and that the next version of each subject is
 * compatible. It changes nothing.
 * @throws {ApplyError}
 */
export async function validatePlan({ changes }: ClusterPlan, target: TargetCluster): Promise<void> {
  await runChanges(changes.filter(isTopicChange), maxConcurrentChanges, (change) =>
    applyChange(change, target, true),
  );
  const { registry } = target;
  if (registry === undefined) return;
  // The registry would check the schemas against the old level.
  const newLevels = changes.filter((change) => change.kind === 'setCompatibility');
  if (newLevels.some(({ subject }) => subject === undefined)) return;
  const checkedSubjects = new Set(newLevels.map(({ subject }) => subject));
  const registrar = new VersionRegistrar(registry);
  await runChanges(changes, 1, async (change) => {
    if (change.kind !== 'registerSchema' || checkedSubjects.has(change.subject)) return;
    const { subject, version } = change;
    checkedSubjects.add(subject);
    if (version.skipCompatibilityCheck) return;
    const status = await getRegistrationStatus(registry, subject, resolveSource(version), () =>
      registrar.link(version),
    );
    if (status.state !== 'incompatible') return;
    const reasons = status.reasons.map(({ message }) => message).join(' ');
    throw new Error(`It is incompatible with version ${status.version}. ${reasons}`);
  });
}

/**
 * Applies the changes. After a failure, the earlier changes stay, and a new plan contains the remaining ones.
 * @throws {ApplyError} with the remaining changes, if some were applied
 */
export async function applyPlan({ changes }: ClusterPlan, target: TargetCluster): Promise<void> {
  const remaining = new Set(changes);
  const registrar = target.registry && new VersionRegistrar(target.registry);
  const apply = async (change: ClusterChange): Promise<void> => {
    if (change.kind === 'registerSchema' && registrar) await registrar.register(change.version);
    else await applyChange(change, target, false);
    remaining.delete(change);
  };
  try {
    await runChanges(changes.filter(isTopicChange), maxConcurrentChanges, apply);
    // The order of the other changes determines the schema IDs and versions.
    await runChanges([...remaining], 1, apply);
  } catch (error) {
    const appliedCount = changes.length - remaining.size;
    if (!(error instanceof ApplyError) || appliedCount === 0) throw error;
    const listed = [...remaining].slice(0, maxListedChanges).map((change) => formatChange(change));
    if (remaining.size > listed.length) listed.push(`${remaining.size - listed.length} more`);
    const progress = `Applied ${appliedCount} of ${changes.length} changes. Remaining: ${listed.join('; ')}.`;
    throw new ApplyError(`${error.message}\n${progress}`, { cause: error.cause });
  }
}

function isTopicChange(change: ClusterChange): boolean {
  return 'topic' in change;
}

async function runChanges(
  changes: readonly ClusterChange[],
  maxConcurrentCalls: number,
  run: (change: ClusterChange) => Promise<void>,
): Promise<void> {
  await mapConcurrently(changes, maxConcurrentCalls, (change) =>
    run(change).catch((cause: unknown) => {
      throw new ApplyError(`Cannot ${formatChange(change)}: ${errorMessage(cause)}`, { cause });
    }),
  );
}

/** @param validateOnly supported only for topic changes */
async function applyChange(
  change: ClusterChange,
  { service, registry }: TargetCluster,
  validateOnly: boolean,
): Promise<void> {
  switch (change.kind) {
    case 'createTopic': {
      const {
        topic: name,
        partitions = clusterDefault,
        replicationFactor = clusterDefault,
        configs,
      } = change;
      return await service.createTopic({ name, partitions, replicationFactor, configs }, { validateOnly });
    }
    case 'addPartitions': {
      const plan = { topic: change.plannedTopic, partitionCount: change.to };
      if (validateOnly) return await validateTopicChange(service, plan);
      return requireDone(await executeTopicChange(service, plan));
    }
    case 'setTopicConfigs': {
      const plan: ConfigPlan = {
        resource: { source: 'dynamic-topic', topic: change.topic },
        change: { set: change.configs, delete: change.removed },
        canDeleteMessages: change.canDeleteMessages,
      };
      if (validateOnly) return await validateConfigChange(service.admin, plan.resource, plan.change);
      return requireDone(await executeConfigChange(service.admin, plan));
    }
    case 'createAcls':
      return await service.admin.createAcls(change.acl, change.operations);
  }
  if (registry === undefined) throw new Error('No schema registry is set.');
  if (change.kind === 'setCompatibility') await registry.setLevel(change.subject, change.to);
}
