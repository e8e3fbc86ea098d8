/** The handlers that read subjects, versions and IDs. */
import {
  getSubjectParam,
  getVersionParam,
  type HandlerContext,
  type HandlerResult,
  isFlagSet,
} from './handlerContext.ts';
import { type SchemaVersion, toJsonFields } from './model.ts';
import { RegistryApiError } from './registryApiError.ts';

type VersionFinder = (context: HandlerContext) => SchemaVersion;

export function listSubjects(context: HandlerContext): HandlerResult {
  // `:*:` selects all contexts, and this registry has only one.
  const prefix = (context.query.get('subjectPrefix') ?? '').replace(/^:\*:/, '');
  return {
    response: distinctSubjects(filterByDeletedFlags(context, context.store.all)).filter((name) =>
      name.startsWith(prefix),
    ),
  };
}

export function listVersions(context: HandlerContext): HandlerResult {
  const withDeleted = isFlagSet(context, 'deleted') || isFlagSet(context, 'deletedOnly');
  const versions = filterByDeletedFlags(
    context,
    context.store.existingVersions(getSubjectParam(context), withDeleted),
  );
  return { response: versions.map(({ version }) => version) };
}

export function listReferrers(context: HandlerContext): HandlerResult {
  const referrers = filterByDeletedFlags(context, context.store.referrers(findByVersion(context)));
  return { response: [...new Set(referrers.map(({ id }) => id))] };
}

export function listSubjectsOfId(context: HandlerContext): HandlerResult {
  return { response: distinctSubjects(findVersionsWithId(context)) };
}

export function listVersionsOfId(context: HandlerContext): HandlerResult {
  return { response: findVersionsWithId(context).map(({ subject, version }) => ({ subject, version })) };
}

/** Creates a handler that responds with the version that `find` returns. */
export function respondWithVersion(find: VersionFinder): (context: HandlerContext) => HandlerResult {
  return (context) => ({ response: toJsonFields(applyFormat(context, find(context))) });
}

/** Creates a handler that responds with only the schema text. */
export function respondWithSchemaText(find: VersionFinder): (context: HandlerContext) => HandlerResult {
  return (context) => ({ response: applyFormat(context, find(context)).schema });
}

export function findByVersion(context: HandlerContext): SchemaVersion {
  return context.store.version(
    getSubjectParam(context),
    getVersionParam(context),
    isFlagSet(context, 'deleted'),
  );
}

/**
 * Finds a version by schema ID or GUID. Prefers the requested subject, and then a version that is not
 * deleted.
 */
export function findById({ store, query, parameters: [name = ''] }: HandlerContext): SchemaVersion {
  const matches = store.all.filter(({ id, guid }) => String(id) === name || guid === name.toLowerCase());
  const match =
    matches.findLast(({ subject }) => subject === query.get('subject')) ??
    matches.find(({ deleted }) => !deleted) ??
    matches[0];
  if (match === undefined) throw new RegistryApiError('noSchema', `Schema ${name} not found.`);
  return match;
}

function findVersionsWithId(context: HandlerContext): readonly SchemaVersion[] {
  const { id } = findById(context);
  return filterByDeletedFlags(context, context.store.all).filter((version) => version.id === id);
}

function filterByDeletedFlags(
  context: HandlerContext,
  versions: readonly SchemaVersion[],
): readonly SchemaVersion[] {
  if (isFlagSet(context, 'deletedOnly')) return versions.filter(({ deleted }) => deleted);
  return isFlagSet(context, 'deleted') ? versions : versions.filter(({ deleted }) => !deleted);
}

function distinctSubjects(versions: readonly SchemaVersion[]): readonly string[] {
  return [...new Set(versions.map(({ subject }) => subject))].sort();
}

/**
 * Applies `format=serialized`. Clients that have no `.proto` parser use this parameter to request the
 * Protobuf descriptor.
 */
function applyFormat({ query, schemas }: HandlerContext, version: SchemaVersion): SchemaVersion {
  const isDescriptorRequested = version.schemaType === 'PROTOBUF' && query.get('format') === 'serialized';
  return isDescriptorRequested ? { ...version, schema: schemas.descriptor(version) } : version;
}
