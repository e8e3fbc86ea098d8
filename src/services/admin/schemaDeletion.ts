/** The action that deletes a subject or one of its versions. A permanent deletion cannot be undone. */

import type { ActionResult } from '../../client/actionResult.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';

export interface SchemaDeletion {
  readonly subject: string;
  /** Defaults to all versions. */
  readonly version?: number;
  readonly mode: 'soft' | 'permanent';
}

export interface SchemaDeletionPlan extends SchemaDeletion {
  readonly versions: readonly number[];
  /** The schema ID of the last of these versions. A registry reuses version numbers that were deleted. */
  readonly lastId: number | undefined;
}

export async function planSchemaDeletion(
  registry: RegistryAdmin,
  deletion: SchemaDeletion,
): Promise<SchemaDeletionPlan> {
  const { subject, version, mode } = deletion;
  const withDeleted = mode === 'permanent';
  const versions = version === undefined ? await registry.versions(subject, withDeleted) : [version];
  const last = versions.at(-1);
  const schema = last === undefined ? undefined : await registry.version(subject, last, withDeleted);
  return { ...deletion, versions, lastId: schema?.id };
}

export async function executeSchemaDeletion(
  registry: RegistryAdmin,
  plan: SchemaDeletionPlan,
): Promise<ActionResult> {
  const { subject, version, mode } = plan;
  const current = await planSchemaDeletion(registry, plan);
  if (current.lastId !== plan.lastId || current.versions.join() !== plan.versions.join()) {
    return {
      status: 'outdated',
      reason: (l10n) => l10n.t('The versions of {0} changed in the meantime. Try again.', subject),
    };
  }
  await registry.delete(subject, version, mode);
  if (version === undefined) return { status: 'done', summary: (l10n) => l10n.t('Deleted {0}.', subject) };
  return { status: 'done', summary: (l10n) => l10n.t('Deleted version {1} of {0}.', subject, version) };
}
