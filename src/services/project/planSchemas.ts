/** Compares the schemas and the compatibility levels of a cluster file with those of a registry. */
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import { lineNumberAt } from '../../base/text/lineIndex.ts';
import type { RegistryAdmin } from '../../client/schemas/registryService.ts';
import { resolveSource, VersionRegistrar } from '../../client/schemas/versionRegistrar.ts';
import { SchemaError } from '../../formats/schema/schema.ts';
import { ApplyError, type ClusterChange, type ClusterPlan } from './clusterPlan.ts';
import { type DeclaredVersion, readDeclaredSchemas } from './declaredSchemas.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { expandEntry } from './subjectEntry.ts';

export async function planSchemas(
  file: LoadedClusterFile,
  registry: RegistryAdmin | undefined,
  l10n: Localizer,
): Promise<readonly ClusterPlan[]> {
  const { schemaRegistry, schemas = {} } = file.content;
  const defaultLevel = typeof schemaRegistry === 'object' ? schemaRegistry.compatibility : undefined;
  if (defaultLevel === undefined && Object.keys(schemas).length === 0) return [];
  if (registry === undefined) {
    const note = l10n.t(
      "The file's schemas and registry settings are skipped, because no schema registry is set.",
    );
    return [{ changes: [], notes: [note], isIncomplete: true }];
  }
  // The levels come first, because they decide whether the registry accepts the schemas.
  const changes = await planLevel(registry, undefined, defaultLevel);
  for (const [subject, entry] of Object.entries(schemas))
    changes.push(...(await planLevel(registry, subject, expandEntry(entry).compatibility)));
  return [{ changes, notes: [] }, await planVersions(file, registry, l10n)];
}

async function planLevel(
  registry: RegistryAdmin,
  subject: string | undefined,
  to: string | undefined,
): Promise<ClusterChange[]> {
  if (to === undefined) return [];
  const from = await registry.level(subject);
  return from === to ? [] : [{ kind: 'setCompatibility', ...(subject && { subject }), from, to }];
}

async function planVersions(
  clusterFile: LoadedClusterFile,
  registry: RegistryAdmin,
  l10n: Localizer,
): Promise<ClusterPlan> {
  const { subjects, sorted } = await readDeclaredSchemas(clusterFile);
  const registrar = new VersionRegistrar(registry);
  const unregistered = new Set<DeclaredVersion>();
  for (const version of sorted) {
    const registered = await registrar.lookUp(version).catch((cause: unknown) => {
      const { file, subject } = version;
      throw new ApplyError(`Cannot look up ${file} in subject ${subject}: ${errorMessage(cause)}`, { cause });
    });
    if (registered !== undefined) continue;
    await checkNewSchema(version);
    unregistered.add(version);
  }
  const changes: ClusterChange[] = [];
  const skipped = new Map<DeclaredVersion, string>();
  for (const version of unregistered) {
    const { subject, file, references = [] } = version;
    const siblings = subjects.get(subject)?.versions ?? [];
    const missing = references.find(({ target }) => skipped.has(target))?.target.file;
    // Registering a version after its successor would make the older schema the latest one.
    if (siblings.slice(siblings.indexOf(version)).some((later) => !unregistered.has(later))) {
      skipped.set(
        version,
        l10n.t(
          '{0} is skipped, because subject {1} already has a later version from the list.',
          file,
          subject,
        ),
      );
    } else if (missing !== undefined) {
      skipped.set(version, l10n.t('{0} is skipped, because it refers to {1}.', file, missing));
    } else {
      changes.push({ kind: 'registerSchema', subject, file, version });
    }
  }
  const isIncomplete = [...subjects.values()].some(({ versions }) =>
    versions.slice(-1).some((latest) => skipped.has(latest)),
  );
  return { changes, notes: [...skipped.values()], isIncomplete };
}

/**
 * A lookup in a new subject does not parse the schema, so the registry would reject it only during the
 * changes.
 */
async function checkNewSchema(version: DeclaredVersion): Promise<void> {
  const { findSchemaProblems } = await import('../../formats/schema/kinds.ts');
  const { file, source } = version;
  const [problem] = findSchemaProblems(resolveSource(version));
  if (problem !== undefined)
    throw new SchemaError(`${file}:${lineNumberAt(source.text, problem.start)}: ${problem.message}`);
}
