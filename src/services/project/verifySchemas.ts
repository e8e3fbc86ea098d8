/** Registers the schemas of a description as a start would, and omits the subjects that fail. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { registerSource } from '../../client/schemas/registerSource.ts';
import { readSchemaFile, type SchemaFileOptions } from '../../client/schemas/schemaFile.ts';
import { writeProjectFiles } from './compose/initProject.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { TrialRegistry } from './trialRegistry.ts';

interface Trial {
  readonly registry: TrialRegistry;
  /** The earlier subjects of the file. A reference must not add a version to them. */
  readonly finishedSubjects: Set<string>;
  readonly l10n: Localizer;
}

/** @param existing the file that the description was merged into. Its subjects are never omitted. */
export async function verifySchemas(
  description: ClusterDescription,
  l10n: Localizer,
  existing?: LoadedClusterFile,
): Promise<ClusterDescription> {
  const { schemas = {}, ...content } = description.content;
  const level = typeof content.schemaRegistry === 'object' ? content.schemaRegistry.compatibility : undefined;
  const trial: Trial = { registry: new TrialRegistry(level), finishedSubjects: new Set(), l10n };
  const notes = [...description.notes];
  const accepted = new Map<string, (typeof schemas)[string]>();
  const folders = new Set<string>();
  const root = await mkdtemp(join(tmpdir(), 'eddy-schemas-'));
  try {
    writeProjectFiles(root, description.files, l10n);
    // A start uses the same order, in which names such as "42" come first.
    for (const [subject, listed] of Object.entries(schemas)) {
      const paths = [listed].flat();
      if (existing !== undefined && Object.hasOwn(existing.content.schemas ?? {}, subject)) {
        const { protoPaths } = await findNearestChoices(existing.root);
        const problem = await findProblem(trial, subject, paths, { root: existing.root, protoPaths });
        if (problem !== undefined)
          notes.push(l10n.t('Check subject {0} of this file. {1}', subject, problem));
        accepted.set(subject, listed);
      } else if (paths.length > 0) {
        const problem = await dropFailingVersions(trial, subject, paths, root);
        if (problem !== undefined) notes.push(l10n.t('Subject {0} was omitted. {1}', subject, problem));
        const [first] = paths;
        if (first !== undefined) accepted.set(subject, paths.length === 1 ? first : paths);
        for (const path of paths) folders.add(posix.dirname(path));
      }
      trial.registry.commit();
      trial.finishedSubjects.add(subject);
    }
  } finally {
    await rm(root, { recursive: true, force: true });
  }
  // Each version has a folder directly in `.eddy/schemas`.
  const files = new Map([...description.files].filter(([path]) => folders.has(path.split('/', 3).join('/'))));
  if (accepted.size === 0) return { content, files, notes };
  return { content: { ...description.content, schemas: Object.fromEntries(accepted) }, files, notes };
}

/**
 * Removes the oldest paths until the others can be registered, because the latest schema matters most. The
 * subjects that refer to a removed version fail later. Returns the problem if no path is left.
 */
async function dropFailingVersions(
  trial: Trial,
  subject: string,
  paths: string[],
  root: string,
): Promise<string | undefined> {
  for (;;) {
    const problem = await findProblem(trial, subject, paths, { root });
    if (problem === undefined) return undefined;
    trial.registry.rollBack();
    paths.shift();
    if (paths.length === 0) return problem.replaceAll(root, '.');
  }
}

async function findProblem(
  { registry, finishedSubjects, l10n }: Trial,
  subject: string,
  paths: readonly string[],
  options: SchemaFileOptions & { readonly root: string },
): Promise<string | undefined> {
  let lastVersion: number | undefined;
  try {
    for (const path of paths) {
      const source = await readSchemaFile(join(options.root, path), options);
      lastVersion = (await registerSource(registry, subject, source)).version;
    }
  } catch (error) {
    return l10n.t('A new registry would reject it: {0}', errorMessage(error));
  }
  const changed = registry.uncommitted.find((created) => finishedSubjects.has(created.subject));
  if (changed !== undefined)
    return l10n.t('It refers to a version of {0} that this file does not list.', changed.subject);
  if ((await registry.version(subject, 'latest'))?.version === lastVersion) return undefined;
  return l10n.t('A reference from another subject would replace its latest schema.');
}
