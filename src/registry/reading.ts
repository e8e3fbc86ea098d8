/** The handlers that read subjects, versions and ids. */
import { type Call, isSet, type Outcome, subjectIn, versionIn } from './call.ts';
import { fieldsOf, type Version } from './model.ts';
import { Refusal } from './refusal.ts';

type Find = (call: Call) => Version;

export function listSubjects(call: Call): Outcome {
  // `:*:` stands for all contexts, and there is only one.
  const prefix = (call.query.get('subjectPrefix') ?? '').replace(/^:\*:/, '');
  return { response: subjectsOf(listed(call, call.store.all)).filter((name) => name.startsWith(prefix)) };
}

export function listVersions(call: Call): Outcome {
  const withDeleted = isSet(call, 'deleted') || isSet(call, 'deletedOnly');
  const versions = listed(call, call.store.existingVersions(subjectIn(call), withDeleted));
  return { response: versions.map(({ version }) => version) };
}

export function listReferrers(call: Call): Outcome {
  const referrers = listed(call, call.store.referrers(byVersion(call)));
  return { response: [...new Set(referrers.map(({ id }) => id))] };
}

export function listSubjectsOfId(call: Call): Outcome {
  return { response: subjectsOf(versionsOfId(call)) };
}

export function listVersionsOfId(call: Call): Outcome {
  return { response: versionsOfId(call).map(({ subject, version }) => ({ subject, version })) };
}

/** The handler that responds with what `find` finds. */
export function describing(find: Find): (call: Call) => Outcome {
  return (call) => ({ response: fieldsOf(formatted(call, find(call))) });
}

/** The handler that responds with only the text of that. */
export function textOf(find: Find): (call: Call) => Outcome {
  return (call) => ({ response: formatted(call, find(call)).schema });
}

export function byVersion(call: Call): Version {
  return call.store.version(subjectIn(call), versionIn(call), isSet(call, 'deleted'));
}

/** By id or GUID. Of several versions, one in the subject that is asked for, then one that is not deleted. */
export function byId({ store, query, parameters: [name = ''] }: Call): Version {
  const all = store.all.filter(({ id, guid }) => String(id) === name || guid === name.toLowerCase());
  const found =
    all.findLast(({ subject }) => subject === query.get('subject')) ??
    all.find(({ deleted }) => !deleted) ??
    all[0];
  if (found === undefined) throw new Refusal('noSchema', `Schema ${name} not found.`);
  return found;
}

function versionsOfId(call: Call): readonly Version[] {
  const { id } = byId(call);
  return listed(call, call.store.all).filter((version) => version.id === id);
}

function listed(call: Call, versions: readonly Version[]): readonly Version[] {
  if (isSet(call, 'deletedOnly')) return versions.filter(({ deleted }) => deleted);
  return isSet(call, 'deleted') ? versions : versions.filter(({ deleted }) => !deleted);
}

function subjectsOf(versions: readonly Version[]): readonly string[] {
  return [...new Set(versions.map(({ subject }) => subject))].sort();
}

/** Clients without a `.proto` parser ask for the descriptor. */
function formatted({ query, schemas }: Call, version: Version): Version {
  const wantsDescriptor = version.schemaType === 'PROTOBUF' && query.get('format') === 'serialized';
  return wantsDescriptor ? { ...version, schema: schemas.descriptor(version) } : version;
}
