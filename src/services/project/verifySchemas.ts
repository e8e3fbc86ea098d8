/** Registers the schemas of a description as a start would, and omits the subjects that fail. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import { findNearestChoices } from '../../client/schemas/findNearestChoices.ts';
import { registerSource } from '../../client/schemas/registerSource.ts';
import type { SubjectVersion } from '../../client/schemas/registryService.ts';
import { readSchemaFile } from '../../client/schemas/schemaFile.ts';
import { writeProjectFiles } from './compose/initProject.ts';
import type { ClusterDescription } from './describeAsClusterFile.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { getSchemaFolder } from './mergeDescription.ts';
import { TrialRegistry } from './trialRegistry.ts';

type Schemas = NonNullable<ClusterDescription['content']['schemas']>;

/** @param existing the file that the description was merged into. Its subjects are never omitted. */
export async function verifySchemas(
  description: ClusterDescription,
  l10n: Localizer,
  existing?: LoadedClusterFile,
): Promise<ClusterDescription> {
  const { schemas = {}, schemaRegistry: settings } = description.content;
  const registry = new TrialRegistry(typeof settings === 'object' ? settings.compatibility : undefined);
  const keptSubjects = new Set(Object.keys(existing?.content.schemas ?? {}));
  /** The latest text of each earlier subject of the file. It is undefined for an omitted or kept subject. */
  const latestTexts = new Map<string, string | undefined>();
  const omissions = [...keptSubjects].map((subject) => l10n.t('Subject {0} was omitted. {1}', subject, ''));
  const notes = description.notes.filter((note) => !omissions.some((start) => note.startsWith(start)));

  /** Registers the versions of a subject. Returns the problem, if there is one. */
  async function register(subject: string, paths: string[], root: string, protoPaths?: readonly string[]) {
    const count = registry.created.length;
    let last: SubjectVersion | undefined;
    try {
      for (const path of paths) {
        const source = await readSchemaFile(join(root, path), { root, protoPaths });
        last = await registerSource(registry, subject, source);
      }
    } catch (error) {
      return l10n.t('A new registry would reject it: {0}', errorMessage(error).replaceAll(root, '.'));
    }
    const changes = registry.created.slice(count).filter((created) => latestTexts.has(created.subject));
    // A kept subject may be behind the cluster. Any other subject may change only its references.
    for (const { subject: other, text } of changes)
      if (!keptSubjects.has(other) && text !== latestTexts.get(other))
        return l10n.t('It refers to a version of {0} that this file does not list.', other);
    if ((await registry.version(subject, 'latest'))?.version !== last?.version)
      return l10n.t('A reference from another subject would replace its latest schema.');
    for (const other of new Set(changes.map((change) => change.subject)))
      notes.push(l10n.t('A reference from {0} changes the latest schema of subject {1}.', subject, other));
    latestTexts.set(subject, last?.text);
    return undefined;
  }

  const accepted = new Map<string, Schemas[string]>();
  const root = await mkdtemp(join(tmpdir(), 'eddy-schemas-'));
  try {
    writeProjectFiles(root, description.files, l10n);
    // A start uses the same order, in which names such as "42" come first.
    for (const [subject, listed] of Object.entries(schemas)) {
      const paths = [listed].flat();
      if (existing !== undefined && keptSubjects.has(subject)) {
        const { protoPaths } = await findNearestChoices(existing.root);
        const problem = await register(subject, paths, existing.root, protoPaths);
        if (problem !== undefined)
          notes.push(l10n.t('Check subject {0} of this file. {1}', subject, problem));
        latestTexts.set(subject, undefined);
        accepted.set(subject, listed);
        continue;
      }
      // The oldest versions are dropped first, because the latest matters most. Their users fail later.
      const count = registry.created.length;
      while (paths.length > 0) {
        const problem = await register(subject, paths, root);
        if (problem === undefined) break;
        registry.truncate(count);
        paths.shift();
        if (paths.length === 0) notes.push(l10n.t('Subject {0} was omitted. {1}', subject, problem));
      }
      const [first] = paths;
      if (first === undefined) latestTexts.set(subject, undefined);
      else accepted.set(subject, paths.length === 1 ? first : paths);
    }
  } finally {
    await rm(root, { recursive: true, force: true });
  }
  return replaceSchemas({ ...description, notes }, Object.fromEntries(accepted));
}

/** Also removes the files of the versions that are no longer listed. */
function replaceSchemas(description: ClusterDescription, schemas: Schemas): ClusterDescription {
  const { schemas: _replaced, ...content } = description.content;
  const folders = new Set(Object.values(schemas).flat().map(getSchemaFolder));
  const files = new Map([...description.files].filter(([path]) => folders.has(getSchemaFolder(path))));
  if (folders.size === 0) return { ...description, content, files };
  return { ...description, content: { ...description.content, schemas }, files };
}
