/** The handlers that read subjects, versions and IDs. */
import {
  getSubjectParam,
  getVersionParam,
  type HandlerContext,
  type HandlerResult,
  isFlagSet,
} from './handlerContext.ts';
import { type SchemaVersion, toJsonFields } from './model.ts';
import { paginate } from './paginate.ts';
import { RegistryApiError } from './registryApiError.ts';

type VersionFinder = (context: HandlerContext) => SchemaVersion;

/** The page size of `GET /schemas` in Confluent's registry. */
const maxListedSchemas = 1000;

export function listContexts(context: HandlerContext): HandlerResult {
  return { response: paginate(context, ['.']) };
}

export function listSubjects(context: HandlerContext): HandlerResult {
  return { response: paginate(context, findSubjectsByPrefix(context)) };
}

/** Lists the versions of all subjects, ordered by subject and version. */
export function listSchemas(context: HandlerContext): HandlerResult {
  const versions = findSubjectsByPrefix(context).flatMap((subject) =>
    filterByDeletedFlags(context, context.store.versions(subject, true)).slice(
      isFlagSet(context, 'latestOnly') ? -1 : 0,
    ),
  );
  return { response: paginate(context, versions, maxListedSchemas).map(toJsonFields) };
}

export function listVersions(context: HandlerContext): HandlerResult {
  const withDeleted = isFlagSet(context, 'deleted') || isFlagSet(context, 'deletedOnly');
  const versions = filterByDeletedFlags(
    context,
    context.store.existingVersions(getSubjectParam(context), withDeleted),
  );
  return { response: paginate(context, versions).map(({ version }) => version) };
}

export function listReferrers(context: HandlerContext): HandlerResult {
  const referrers = filterByDeletedFlags(context, context.store.referrers(findByVersion(context)));
  return {
    response: paginate(
      context,
      [...new Set(referrers.map(({ id }) => id))].sort((a, b) => a - b),
    ),
  };
}

export function listSubjectsOfId(context: HandlerContext): HandlerResult {
  return { response: paginate(context, distinctSubjects(findVersionsWithId(context))) };
}

export function listVersionsOfId(context: HandlerContext): HandlerResult {
  const versions = paginate(context, findVersionsWithId(context));
  return { response: versions.map(({ subject, version }) => ({ subject, version })) };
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

/** Finds the latest version whose metadata has the properties of all `key` and `value` parameters. */
export function findByMetadata(context: HandlerContext): SchemaVersion {
  const subject = getSubjectParam(context);
  const [keys, values] = [getRepeatedParam(context, 'key'), getRepeatedParam(context, 'value')];
  const match = context.store
    .existingVersions(subject, isFlagSet(context, 'deleted'))
    .findLast(
      ({ metadata }) =>
        metadata &&
        keys.slice(0, values.length).every((key, index) => metadata.properties?.[key] === values[index]),
    );
  if (match !== undefined) return match;
  throw new RegistryApiError('noSchema', `No version of subject '${subject}' has this metadata.`);
}

function getRepeatedParam({ query }: HandlerContext, name: string): readonly string[] {
  return [...query].filter(([candidate]) => candidate === name).map(([, value]) => value);
}

function findSubjectsByPrefix(context: HandlerContext): readonly string[] {
  // `:*:` selects all contexts, and this registry has only one.
  const prefix = (context.query.get('subjectPrefix') ?? '').replace(/^:\*:/, '');
  const subjects = distinctSubjects(filterByDeletedFlags(context, context.store.all));
  return subjects.filter((subject) => subject.startsWith(prefix));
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
