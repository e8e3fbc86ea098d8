/** Finds the schema that a subject, a version or an ID identifies. */
import * as vscode from 'vscode';
import type {
  RegisteredSchema,
  RegistryAdmin,
  SubjectVersion,
} from '../../client/schemas/registryService.ts';

export interface SchemaSelector {
  readonly subject?: string;
  readonly version?: number;
  readonly id?: number;
}

export interface SubjectSelector extends SchemaSelector {
  readonly subject: string;
}

/** @throws {Error} If the registry has no such schema. */
export async function findSchema(
  registry: RegistryAdmin,
  selector: SchemaSelector,
): Promise<RegisteredSchema> {
  const { subject, version, id = 0 } = selector;
  if (subject !== undefined && (version !== undefined || id === 0))
    return await findVersion(registry, { ...selector, subject });
  const schema = await registry.findSchema({ type: 'id', id }, subject);
  if (schema === undefined) throw new Error(vscode.l10n.t('Schema {0} is not in the registry.', id));
  return schema;
}

/**
 * Returns the requested version, or else the latest. For a soft-deleted subject, that is its last version.
 * @throws {Error} If there is no such version.
 */
export async function findVersion(
  registry: RegistryAdmin,
  selector: SubjectSelector,
): Promise<SubjectVersion> {
  const { subject } = selector;
  const activeVersion = await registry.version(subject, selector.version ?? 'latest');
  if (activeVersion !== undefined) return activeVersion;
  const version = selector.version ?? (await registry.versions(subject, true)).at(-1);
  const deletedVersion = version === undefined ? undefined : await registry.version(subject, version, true);
  if (deletedVersion === undefined)
    throw new Error(vscode.l10n.t('{0} is no longer in the registry.', formatSubjectVersion(selector)));
  return deletedVersion;
}

export function formatSubjectVersion({ subject, version }: SubjectSelector): string {
  return version === undefined ? subject : vscode.l10n.t('{0}, version {1}', subject, version);
}

/** Copies only the fields that identify a schema. */
export function toSchemaSelector(argument: unknown): SchemaSelector {
  const { subject, version, id }: Readonly<Record<string, unknown>> = Object(argument);
  return {
    ...(typeof subject === 'string' && { subject }),
    ...(typeof version === 'number' && { version }),
    ...(typeof id === 'number' && { id }),
  };
}
