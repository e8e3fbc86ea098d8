/**
 * Finds a local schema among the versions of a subject by its content. A lookup expects the imports in the
 * subjects that the latest version refers to, so it misses a version that refers to other subjects.
 */
import { type RegistryAdmin, RegistryError, type SubjectVersion } from './registryService.ts';
import type { LinkedVersion } from './versionRegistrar.ts';

const maxSearchedVersions = 100;

export async function findOlderVersion(
  registry: RegistryAdmin,
  { subject, source, metadata, ruleSet }: LinkedVersion,
): Promise<SubjectVersion | undefined> {
  if (source.references.length === 0) return undefined;
  const { canonicalText } = await import('../../formats/schema/kinds.ts');
  const { kind, text } = source;
  const localTexts = new Map(source.references.map((reference) => [reference.name, reference.text]));
  for (const number of (await registry.versions(subject)).slice(-maxSearchedVersions).reverse()) {
    const { references = [] } = (await registry.version(subject, number)) ?? {};
    const found = await registry
      .lookUp(subject, { kind, text, references, metadata, ruleSet })
      .catch((error) => {
        // The registry rejects the text if these references lack one of its imports.
        if (error instanceof RegistryError && error.failure === 'rejected') return undefined;
        throw error;
      });
    if (found === undefined) continue;
    const stored = await registry.loadSource(found);
    const hasSameImports = stored.references.every(({ name, text: storedText }) => {
      const localText = localTexts.get(name);
      if (localText === undefined) return false;
      return canonicalText({ ...source, text: localText }) === canonicalText({ ...stored, text: storedText });
    });
    if (hasSameImports) return found;
  }
  return undefined;
}
