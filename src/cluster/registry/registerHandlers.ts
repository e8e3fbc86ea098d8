/** The handlers that receive a schema, in order to register it, look it up or check its compatibility. */
import {
  getSubjectParam,
  getVersionParam,
  type HandlerContext,
  type HandlerResult,
  isFlagSet,
} from './handlerContext.ts';
import {
  isPositiveInt32,
  type JsonFields,
  readDefinition,
  readFields,
  type SchemaDefinition,
  type SchemaVersion,
  toJsonFields,
} from './model.ts';
import { versionRecord } from './records.ts';
import { RegistryApiError } from './registryApiError.ts';
import { ruleSetKey } from './ruleSet.ts';
import { metadataKey } from './schemaMetadata.ts';

/**
 * Registers a schema. If the subject already has the schema, returns the existing version. If another subject
 * has it, the schema gets the same ID.
 */
export function register(context: HandlerContext): HandlerResult {
  const { store, schemas } = context;
  const subject = getSubjectParam(context);
  if (subject.trim() === '' || /\p{Cc}/u.test(subject))
    throw new RegistryApiError(
      'invalidSubject',
      'A subject must not be empty or contain control characters.',
    );
  const fields = readFields(context.body);
  const definition = readRequestDefinition(context, fields);
  const existing = schemas.find(definition, store.versions(subject));
  if (existing !== undefined) return { response: toJsonFields(existing) };
  if (isPositiveInt32(fields.id))
    throw new RegistryApiError(
      'notPermitted',
      'This registry has no IMPORT mode and assigns all ids. Remove "id".',
    );
  checkCompatibility(context, definition);
  const schema = schemas.find(definition, store.all) ?? {
    ...definition,
    id: store.nextId,
    guid: schemas.guid(definition),
  };
  const version = (store.versions(subject, true).at(-1)?.version ?? 0) + 1;
  const newVersion = { ...schema, subject, version, deleted: false };
  return { response: toJsonFields(newVersion), records: [versionRecord(newVersion)] };
}

export function findBySchemaText(context: HandlerContext): SchemaVersion {
  const versions = context.store.existingVersions(getSubjectParam(context), isFlagSet(context, 'deleted'));
  const definition = context.schemas.normalize(readDefinition(readFields(context.body)));
  // Metadata and rules exclude a version only if both the request and the version have them.
  const allows = (requested: string, stored: string) => requested === '' || [requested, ''].includes(stored);
  const candidates = versions.filter(
    ({ metadata, ruleSet }) =>
      allows(metadataKey(definition.metadata), metadataKey(metadata)) &&
      allows(ruleSetKey(definition.ruleSet), ruleSetKey(ruleSet)),
  );
  const match =
    context.schemas.find(definition, candidates) ?? context.schemas.findEquivalent(definition, candidates);
  if (match === undefined)
    throw new RegistryApiError('noSchema', `Schema not found in subject '${getSubjectParam(context)}'.`);
  return match;
}

/** Checks whether the schema is compatible with the subject, as `register` does. */
export function checkForSubject(context: HandlerContext): HandlerResult {
  const definition = readRequestDefinition(context);
  const isRegistered =
    context.schemas.find(definition, context.store.versions(getSubjectParam(context))) !== undefined;
  return compatibilityResponse(
    context,
    isRegistered ? [] : findIncompatibilities(context, definition, getVersionsToCompare(context)),
  );
}

export function checkAgainstVersion(context: HandlerContext): HandlerResult {
  const [subject, versionNumber] = [getSubjectParam(context), getVersionParam(context)];
  const earlierVersions =
    versionNumber === -1
      ? context.store.versions(subject).slice(-1)
      : [context.store.version(subject, versionNumber)];
  return compatibilityResponse(
    context,
    findIncompatibilities(context, readRequestDefinition(context), earlierVersions),
  );
}

/** Validates a schema for the subject. A new schema without metadata or rules inherits the latest ones. */
function readRequestDefinition(
  context: HandlerContext,
  fields: JsonFields = readFields(context.body),
): SchemaDefinition {
  const { schemas, store } = context;
  const versions = store.versions(getSubjectParam(context));
  const definition = schemas.normalize(readDefinition(fields), versions);
  const { metadata, ruleSet } = versions.at(-1) ?? {};
  if ((metadata ?? ruleSet) === undefined || schemas.find(definition, versions)) return definition;
  return { ...(metadata && { metadata }), ...(ruleSet && { ruleSet }), ...definition };
}

function checkCompatibility(context: HandlerContext, definition: SchemaDefinition): void {
  const messages = findIncompatibilities(context, definition, getVersionsToCompare(context));
  if (messages.length === 0) return;
  const subject = getSubjectParam(context);
  const summary = `The schema is incompatible with subject '${subject}' (${context.store.level(subject)}).`;
  const hint = 'Change the schema, or set the compatibility level to NONE to turn off the check.';
  throw new RegistryApiError('incompatible', [summary, ...messages, hint].join(' '));
}

function getVersionsToCompare(context: HandlerContext): readonly SchemaVersion[] {
  const subject = getSubjectParam(context);
  const versions = context.store.versions(subject);
  return context.store.level(subject).endsWith('_TRANSITIVE') ? versions : versions.slice(-1);
}

/**
 * Returns the compatibility problems for the newest incompatible version only. Older versions would mostly
 * have the same problems.
 */
function findIncompatibilities(
  context: HandlerContext,
  definition: SchemaDefinition,
  earlierVersions: readonly SchemaVersion[],
): readonly string[] {
  const level = context.store.level(getSubjectParam(context));
  if (level === 'NONE') return [];
  for (const oldVersion of earlierVersions.toReversed()) {
    const backwardProblems = level.startsWith('FORWARD')
      ? []
      : context.schemas.findReadProblems(definition, oldVersion);
    const forwardProblems = level.startsWith('BACKWARD')
      ? []
      : context.schemas.findReadProblems(oldVersion, definition);
    const messages = [
      ...backwardProblems.map(
        (reason) => `Reading version ${oldVersion.version} with the new schema: ${reason}`,
      ),
      ...forwardProblems.map(
        (reason) => `Reading the new schema with version ${oldVersion.version}: ${reason}`,
      ),
    ];
    if (messages.length > 0) return messages;
  }
  return [];
}

function compatibilityResponse(context: HandlerContext, messages: readonly string[]): HandlerResult {
  return {
    response: { is_compatible: messages.length === 0, ...(isFlagSet(context, 'verbose') && { messages }) },
  };
}
