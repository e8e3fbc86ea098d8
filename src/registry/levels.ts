/** The handlers of `/config`: the compatibility level of a subject, or without a subject the global one. */
import { type Call, isSet, type Outcome } from './call.ts';
import { readFields, readLevel } from './model.ts';
import { levelRecord } from './records.ts';
import { Refusal } from './refusal.ts';

export function getLevel(call: Call): Outcome {
  const [subject = null] = call.parameters;
  if (subject !== null && call.store.ownLevel(subject) === undefined && !isSet(call, 'defaultToGlobal'))
    throw new Refusal('noLevel', `Subject '${subject}' has no compatibility level of its own.`);
  return { response: { compatibilityLevel: call.store.level(subject) } };
}

export function setLevel({ parameters: [subject], body }: Call): Outcome {
  const compatibility = readLevel(readFields(body).compatibility);
  return { response: { compatibility }, records: [levelRecord(subject ?? null, compatibility)] };
}

export function deleteLevel(call: Call): Outcome {
  return { ...getLevel(call), records: [levelRecord(call.parameters[0] ?? null, undefined)] };
}
