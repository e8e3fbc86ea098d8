/** The handlers that delete: first softly, so that old messages stay readable, and only then permanently. */
import { type Call, isSet, type Outcome, subjectIn, versionIn } from './call.ts';
import type { Version } from './model.ts';
import {
  highestIdRecord,
  levelRecord,
  type RegistryRecord,
  subjectDeletionRecord,
  versionRecord,
  versionTombstone,
} from './records.ts';
import { Refusal } from './refusal.ts';

const softFirst = 'must be soft-deleted first. Delete it without permanent=true.';
const softAlready = 'is already soft-deleted. Use permanent=true to delete it permanently.';

export function deleteSubject(call: Call): Outcome {
  const subject = subjectIn(call);
  const isPermanent = isSet(call, 'permanent');
  const all = call.store.existingVersions(subject, true);
  const live = call.store.versions(subject);
  if (isPermanent && live.length > 0)
    throw new Refusal('subjectNotSoftDeleted', `Subject '${subject}' ${softFirst}`);
  if (!isPermanent && live.length === 0)
    throw new Refusal('subjectSoftDeleted', `Subject '${subject}' ${softAlready}`);
  const versions = isPermanent ? all : live;
  refuseReferenced(call, versions);
  const records = [
    ...(isPermanent ? removal(call, versions) : []),
    subjectDeletionRecord(subject, live.at(-1)?.version),
    levelRecord(subject, undefined),
  ];
  return { response: versions.map(({ version }) => version), records };
}

export function deleteVersion(call: Call): Outcome {
  const [subject, number] = [subjectIn(call), versionIn(call)];
  const isPermanent = isSet(call, 'permanent');
  const found = call.store.version(subject, number, isPermanent || number !== -1);
  const name = `Version ${found.version} of subject '${subject}'`;
  if (isPermanent && !found.deleted) throw new Refusal('versionNotSoftDeleted', `${name} ${softFirst}`);
  if (!isPermanent && found.deleted) throw new Refusal('versionSoftDeleted', `${name} ${softAlready}`);
  refuseReferenced(call, [found]);
  const records = isPermanent ? removal(call, [found]) : [versionRecord({ ...found, deleted: true })];
  return { response: found.version, records };
}

function removal({ store }: Call, versions: readonly Version[]): readonly RegistryRecord[] {
  return [highestIdRecord(store.highestId), ...versions.map(versionTombstone)];
}

/** A soft-deleted schema still decodes messages, so what it refers to cannot be deleted permanently. */
function refuseReferenced(call: Call, versions: readonly Version[]): void {
  const remains = (other: Version): boolean =>
    !versions.includes(other) && (isSet(call, 'permanent') || !other.deleted);
  for (const each of versions) {
    const referrer = call.store.referrers(each).find(remains);
    if (referrer === undefined) continue;
    throw new Refusal(
      'referenced',
      `Version ${each.version} of subject '${each.subject}' is referenced by version ${referrer.version} of '${referrer.subject}'. ` +
        `Delete that ${referrer.deleted ? 'permanently ' : ''}first.`,
    );
  }
}
