/**
 * The handlers that delete subjects and versions. A permanent delete requires a soft delete first. After a
 * soft delete, old messages can still be decoded.
 */
import {
  getSubjectParam,
  getVersionParam,
  type HandlerContext,
  type HandlerResult,
  isFlagSet,
} from './handlerContext.ts';
import type { SchemaVersion } from './model.ts';
import {
  configRecord,
  highestIdRecord,
  type RegistryRecord,
  subjectDeletionRecord,
  versionRecord,
  versionTombstone,
} from './records.ts';
import { RegistryApiError } from './registryApiError.ts';

const softDeleteFirstHint = 'must be soft-deleted first. Delete it without permanent=true.';
const alreadySoftDeletedHint = 'is already soft-deleted. Use permanent=true to delete it permanently.';

export function deleteSubject(context: HandlerContext): HandlerResult {
  const subject = getSubjectParam(context);
  const isPermanent = isFlagSet(context, 'permanent');
  const allVersions = context.store.existingVersions(subject, true);
  const liveVersions = context.store.versions(subject);
  if (isPermanent && liveVersions.length > 0)
    throw new RegistryApiError('subjectNotSoftDeleted', `Subject '${subject}' ${softDeleteFirstHint}`);
  if (!isPermanent && liveVersions.length === 0)
    throw new RegistryApiError('subjectSoftDeleted', `Subject '${subject}' ${alreadySoftDeletedHint}`);
  const versions = isPermanent ? allVersions : liveVersions;
  checkNotReferenced(context, versions);
  const records = [
    ...(isPermanent ? hardDeleteRecords(context, versions) : []),
    subjectDeletionRecord(subject, liveVersions.at(-1)?.version),
    configRecord(subject, undefined),
  ];
  return { response: versions.map(({ version }) => version), records };
}

export function deleteVersion(context: HandlerContext): HandlerResult {
  const [subject, versionNumber] = [getSubjectParam(context), getVersionParam(context)];
  const isPermanent = isFlagSet(context, 'permanent');
  const target = context.store.version(subject, versionNumber, isPermanent || versionNumber !== -1);
  const name = `Version ${target.version} of subject '${subject}'`;
  if (isPermanent && !target.deleted)
    throw new RegistryApiError('versionNotSoftDeleted', `${name} ${softDeleteFirstHint}`);
  if (!isPermanent && target.deleted)
    throw new RegistryApiError('versionSoftDeleted', `${name} ${alreadySoftDeletedHint}`);
  checkNotReferenced(context, [target]);
  const records = isPermanent
    ? hardDeleteRecords(context, [target])
    : [versionRecord({ ...target, deleted: true })];
  return { response: target.version, records };
}

function hardDeleteRecords(
  { store }: HandlerContext,
  versions: readonly SchemaVersion[],
): readonly RegistryRecord[] {
  return [highestIdRecord(store.highestId), ...versions.map(versionTombstone)];
}

/**
 * Rejects the deletion of a version that another schema references. A soft-deleted schema is still used to
 * decode messages, so the versions that it references cannot be deleted permanently.
 */
function checkNotReferenced(context: HandlerContext, versions: readonly SchemaVersion[]): void {
  const survivesDeletion = (other: SchemaVersion): boolean =>
    !versions.includes(other) && (isFlagSet(context, 'permanent') || !other.deleted);
  for (const version of versions) {
    const referrer = context.store.referrers(version).find(survivesDeletion);
    if (referrer === undefined) continue;
    throw new RegistryApiError(
      'referenced',
      `Version ${version.version} of subject '${version.subject}' is referenced by version ${referrer.version} of '${referrer.subject}'. ` +
        `Delete that ${referrer.deleted ? 'permanently ' : ''}first.`,
    );
  }
}
