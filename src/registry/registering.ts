/** The handlers that are sent a schema: to register it, to look it up, or to check it. */
import { type Call, isSet, type Outcome, subjectIn, versionIn } from './call.ts';
import {
  type Definition,
  type Fields,
  fieldsOf,
  isSerial,
  readDefinition,
  readFields,
  type Version,
} from './model.ts';
import { versionRecord } from './records.ts';
import { Refusal } from './refusal.ts';

/** The same schema again is the same version; in another subject it has the same id. */
export function register(call: Call): Outcome {
  const { store, schemas } = call;
  const subject = subjectIn(call);
  if (subject.trim() === '' || /\p{Cc}/u.test(subject))
    throw new Refusal('invalidSubject', 'A subject must not be empty or contain control characters.');
  const fields = readFields(call.body);
  refuseRules(fields);
  const definition = schemas.accept(readDefinition(fields));
  const known = schemas.find(definition, store.versions(subject));
  if (known !== undefined) return { response: fieldsOf(known) };
  if (isSerial(fields.id))
    throw new Refusal('notPermitted', 'This registry has no IMPORT mode and assigns all ids. Remove "id".');
  refuseIncompatible(call, definition);
  const schema = schemas.find(definition, store.all) ?? {
    ...definition,
    id: store.highestId + 1,
    guid: schemas.guid(definition),
  };
  const version = (store.versions(subject, true).at(-1)?.version ?? 0) + 1;
  const added = { ...schema, subject, version, deleted: false };
  return { response: fieldsOf(added), records: [versionRecord(added)] };
}

export function byText(call: Call): Version {
  const versions = call.store.existingVersions(subjectIn(call), isSet(call, 'deleted'));
  const definition = definitionIn(call);
  const found = call.schemas.find(definition, versions) ?? call.schemas.findEquivalent(definition, versions);
  if (found === undefined) throw new Refusal('noSchema', `Schema not found in subject '${subjectIn(call)}'.`);
  return found;
}

/** Whether `register` would accept it. */
export function checkForSubject(call: Call): Outcome {
  const definition = definitionIn(call);
  const isKnown = call.schemas.find(definition, call.store.versions(subjectIn(call))) !== undefined;
  return verdict(call, isKnown ? [] : incompatibilities(call, definition, comparedVersions(call)));
}

export function checkAgainstVersion(call: Call): Outcome {
  const [subject, number] = [subjectIn(call), versionIn(call)];
  const earlier =
    number === -1 ? call.store.versions(subject).slice(-1) : [call.store.version(subject, number)];
  return verdict(call, incompatibilities(call, definitionIn(call), earlier));
}

function definitionIn({ schemas, body }: Call): Definition {
  return schemas.accept(readDefinition(readFields(body)));
}

/** Rules can encrypt fields: dropping them silently would publish those fields in plain text. */
function refuseRules({ ruleSet }: Fields): void {
  if (Object.values(ruleSet ?? {}).some((rules) => Array.isArray(rules) && rules.length > 0))
    throw new Refusal('notPermitted', 'This registry does not support rules. Remove "ruleSet".');
}

function refuseIncompatible(call: Call, definition: Definition): void {
  const messages = incompatibilities(call, definition, comparedVersions(call));
  if (messages.length === 0) return;
  const subject = subjectIn(call);
  const what = `The schema is incompatible with subject '${subject}' (${call.store.level(subject)}).`;
  const next = 'Change the schema, or set the compatibility level to NONE to turn off the check.';
  throw new Refusal('incompatible', [what, ...messages, next].join(' '));
}

function comparedVersions(call: Call): readonly Version[] {
  const subject = subjectIn(call);
  const versions = call.store.versions(subject);
  return call.store.level(subject).endsWith('_TRANSITIVE') ? versions : versions.slice(-1);
}

/** With the newest of the earlier versions that it does not fit: older ones mostly repeat the reasons. */
function incompatibilities(
  call: Call,
  definition: Definition,
  earlier: readonly Version[],
): readonly string[] {
  const level = call.store.level(subjectIn(call));
  if (level === 'NONE') return [];
  for (const old of earlier.toReversed()) {
    const backward = level.startsWith('FORWARD') ? [] : call.schemas.whyUnreadable(definition, old);
    const forward = level.startsWith('BACKWARD') ? [] : call.schemas.whyUnreadable(old, definition);
    const messages = [
      ...backward.map((reason) => `Reading version ${old.version} with the new schema: ${reason}`),
      ...forward.map((reason) => `Reading the new schema with version ${old.version}: ${reason}`),
    ];
    if (messages.length > 0) return messages;
  }
  return [];
}

function verdict(call: Call, messages: readonly string[]): Outcome {
  return { response: { is_compatible: messages.length === 0, ...(isSet(call, 'verbose') && { messages }) } };
}
