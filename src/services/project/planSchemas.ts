/** Compares the schemas and the compatibility level of a cluster file with those of a registry. */
import { resolve } from 'node:path';
import { errorMessage } from '../../base/errors.ts';
import { lineNumberAt } from '../../base/lineIndex.ts';
import type { Localizer } from '../../base/localizer.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { lookUpSource } from '../../client/schemas/registerSource.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { readSchemaFile } from '../../client/schemas/schemaFile.ts';
import { SchemaError, type SchemaSource } from '../../formats/schema/schema.ts';
import { ApplyError, type ClusterPlan } from './clusterPlan.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';

export async function planSchemas(
  { root, content: { schemaRegistry, schemas = {} } }: LoadedClusterFile,
  registry: RegistryAdmin | undefined,
  l10n: Localizer,
): Promise<readonly ClusterPlan[]> {
  const to = typeof schemaRegistry === 'object' ? schemaRegistry.compatibility : undefined;
  if (to === undefined && Object.keys(schemas).length === 0) return [];
  if (registry === undefined) {
    const note = l10n.t(
      "The file's schemas and registry settings are skipped, because no schema registry is set.",
    );
    return [{ changes: [], notes: [note] }];
  }
  const plans: ClusterPlan[] = [];
  const from = to && (await registry.level());
  // The level comes first, because it decides whether the registry accepts the schemas.
  if (to !== undefined && from !== to)
    plans.push({ changes: [{ kind: 'setCompatibility', from, to }], notes: [] });
  const { protoPaths } = await findNearestChoices(root);
  for (const [subject, files] of Object.entries(schemas))
    plans.push(await planSubject(subject, [files].flat(), registry, { root, protoPaths }, l10n));
  return plans;
}

async function planSubject(
  subject: string,
  files: readonly string[],
  registry: RegistryAdmin,
  options: { readonly root: string; readonly protoPaths: readonly string[] },
  l10n: Localizer,
): Promise<ClusterPlan> {
  const versions = [];
  for (const file of files) {
    const source = await readSchemaFile(resolve(options.root, file), options);
    const registered = await lookUpSource(registry, subject, source).catch((cause: unknown) => {
      throw new ApplyError(`Cannot look up ${file} in subject ${subject}: ${errorMessage(cause)}`, { cause });
    });
    if (registered === undefined) await checkNewSchema(file, source);
    versions.push({ file, source, isRegistered: registered !== undefined });
  }
  // Registering a version after its successor would make the older schema the latest one.
  const firstNew = versions.findLastIndex(({ isRegistered }) => isRegistered) + 1;
  return {
    changes: versions
      .slice(firstNew)
      .map(({ file, source }) => ({ kind: 'registerSchema', subject, file, source })),
    notes: versions
      .slice(0, firstNew)
      .filter(({ isRegistered }) => !isRegistered)
      .map(({ file }) =>
        l10n.t(
          '{0} is skipped, because subject {1} already has a later version from the list.',
          file,
          subject,
        ),
      ),
  };
}

/**
 * A lookup in a new subject does not parse the schema, so the registry would reject it only during the
 * changes.
 */
async function checkNewSchema(file: string, source: SchemaSource): Promise<void> {
  const { findSchemaProblems } = await import('../../formats/schema/kinds.ts');
  const [problem] = findSchemaProblems(source);
  if (problem !== undefined)
    throw new SchemaError(`${file}:${lineNumberAt(source.text, problem.start)}: ${problem.message}`);
}
