/** The handlers of `/config`. They manage the global compatibility level and the level of each subject. */
import { type HandlerContext, type HandlerResult, isFlagSet } from './handlerContext.ts';
import { readFields, readLevel } from './model.ts';
import { levelRecord } from './records.ts';
import { RegistryApiError } from './registryApiError.ts';

export function getLevel(context: HandlerContext): HandlerResult {
  const [subject = null] = context.parameters;
  if (
    subject !== null &&
    context.store.ownLevel(subject) === undefined &&
    !isFlagSet(context, 'defaultToGlobal')
  )
    throw new RegistryApiError('noLevel', `Subject '${subject}' has no subject-level compatibility setting.`);
  return { response: { compatibilityLevel: context.store.level(subject) } };
}

export function setLevel({ parameters: [subject], body }: HandlerContext): HandlerResult {
  const compatibility = readLevel(readFields(body).compatibility);
  return { response: { compatibility }, records: [levelRecord(subject ?? null, compatibility)] };
}

export function deleteLevel(context: HandlerContext): HandlerResult {
  return { ...getLevel(context), records: [levelRecord(context.parameters[0] ?? null, undefined)] };
}
