/** Finds the schema that a subject, a version or an ID identifies. */
import * as vscode from 'vscode';
import type {
  RegisteredSchema,
  RegistryAdmin,
  SubjectVersion,
} from '../../client/schemas/registryService.ts';

export interface SchemaPlace {
  readonly subject?: string;
  readonly version?: number;
  readonly id?: number;
}

export interface SubjectPlace extends SchemaPlace {
  readonly subject: string;
}

/** @throws {Error} when the registry has none such */
export async function findSchema(registry: RegistryAdmin, place: SchemaPlace): Promise<RegisteredSchema> {
  const { subject, version, id = 0 } = place;
  if (subject !== undefined && (version !== undefined || id === 0))
    return await findVersion(registry, { ...place, subject });
  const found = await registry.named({ type: 'id', id }, subject);
  if (found === undefined) throw new Error(vscode.l10n.t('Schema {0} is not in the registry.', id));
  return found;
}

/**
 * Without a version the latest; of a subject that is deleted softly, its last.
 * @throws {Error} when there is none
 */
export async function findVersion(registry: RegistryAdmin, place: SubjectPlace): Promise<SubjectVersion> {
  const { subject } = place;
  const present = await registry.version(subject, place.version ?? 'latest');
  if (present !== undefined) return present;
  const version = place.version ?? (await registry.versions(subject, true)).at(-1);
  const deleted = version === undefined ? undefined : await registry.version(subject, version, true);
  if (deleted === undefined)
    throw new Error(vscode.l10n.t('{0} is no longer in the registry.', placeText(place)));
  return deleted;
}

export function placeText({ subject, version }: SubjectPlace): string {
  return version === undefined ? subject : vscode.l10n.t('{0}, version {1}', subject, version);
}

/** Copies only the fields that identify a schema. */
export function placeIn(argument: unknown): SchemaPlace {
  const { subject, version, id }: Readonly<Record<string, unknown>> = Object(argument);
  return {
    ...(typeof subject === 'string' && { subject }),
    ...(typeof version === 'number' && { version }),
    ...(typeof id === 'number' && { id }),
  };
}
