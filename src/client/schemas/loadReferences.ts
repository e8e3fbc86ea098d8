/** Loads the transitive references of a schema from a registry. */
import type { SchemaReference, SchemaSource } from '../../formats/schema/schema.ts';
import {
  type RegisteredSchema,
  RegistryError,
  type SubjectReference,
  type SubjectVersion,
} from './registryService.ts';
import { inheritContext } from './subjectContext.ts';

export type VersionFinder = (subject: string, version: number) => Promise<SubjectVersion | undefined>;

const maxReferences = 1_000;

/**
 * Each reference is listed after its own dependencies.
 * @throws {RegistryError} if a reference is not in the registry
 */
export async function loadReferences(
  schema: RegisteredSchema,
  find: VersionFinder,
  findArtifact?: (path: string) => Promise<RegisteredSchema | undefined>,
): Promise<SchemaSource> {
  const seen = new Set<string>();
  const references: SchemaReference[] = [];
  const follow = async (parent: RegisteredSchema): Promise<void> => {
    for (const reference of parent.references) {
      const { name, subject, version, artifactPath } = reference;
      if (seen.has(name)) continue;
      if (seen.add(name).size > maxReferences)
        throw new RegistryError('rejected', `The schema has more than ${maxReferences} references.`);
      const referenced =
        artifactPath === undefined
          ? await findReferenced(reference, parent.subject, find)
          : await findArtifact?.(artifactPath);
      if (referenced === undefined)
        throw new RegistryError(
          'rejected',
          `The schema refers to version ${version} of ${inheritContext(subject, parent.subject)}, which is not in the registry.`,
        );
      await follow(referenced);
      references.push({ name, text: referenced.text });
    }
  };
  await follow(schema);
  return { kind: schema.kind, text: schema.text, references };
}

/**
 * Looks in the context of the parent first. A registry without contexts treats the context prefix as a part
 * of the name, so the subject is also tried as it is written.
 */
export async function findReferenced(
  { subject, version }: SubjectReference,
  parentSubject: string | undefined,
  find: VersionFinder,
): Promise<SubjectVersion | undefined> {
  for (const candidate of new Set([inheritContext(subject, parentSubject), subject])) {
    const referenced = await find(candidate, version);
    if (referenced !== undefined) return referenced;
  }
  return undefined;
}
