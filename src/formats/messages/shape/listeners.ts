/** Queries on the declared payloads of a topic, which the sample and the check share. */
import { addTo } from '../../../base/collections/multimap.ts';
import { shortenPath } from '../../../base/files/projectPaths.ts';
import type { CodeLocation, DeclaredPayload, PayloadSchema } from './declaredPayload.ts';

/** The header in which Spring's JSON serializer names the class of the value. */
export const typeIdHeader = '__TypeId__';

/** Returns the types of each listener. A message needs to fit only one type of each. */
export function groupByListener(
  payloads: readonly DeclaredPayload[],
): readonly (readonly DeclaredPayload[])[] {
  const groups = new Map<string, DeclaredPayload[]>();
  for (const payload of payloads) {
    const { path, line } = payload.use ?? payload.site;
    if (payload.role === 'reads') addTo(groups, `${line} ${path}`, payload);
  }
  return [...groups.values()];
}

/** Returns the listeners that read every message as the same type, instead of selecting a handler. */
export function listGeneralListeners(payloads: readonly DeclaredPayload[]): readonly DeclaredPayload[] {
  return groupByListener(payloads)
    .filter((handlers) => handlers.length === 1)
    .flat()
    .filter(({ discriminator, failsOnOtherTypes }) => discriminator === undefined && !failsOnOtherTypes);
}

/**
 * Returns the handlers that can receive a type, by listener. A listener without such a handler is omitted.
 * @param own the payloads of the type
 */
export function selectReceivers(
  payloads: readonly DeclaredPayload[],
  own: readonly DeclaredPayload[],
): readonly (readonly DeclaredPayload[])[] {
  // A listener that tests for its type does not read other messages as that type.
  const general = listGeneralListeners(payloads).filter(({ isTested }) => !isTested);
  return groupByListener(payloads.filter((payload) => own.includes(payload) || general.includes(payload)));
}

/**
 * Returns one handler of each listener that throws when it receives a type.
 * @param own the payloads of the type
 */
export function listRejecters(
  payloads: readonly DeclaredPayload[],
  own: readonly DeclaredPayload[],
): readonly DeclaredPayload[] {
  // The handler of an envelope receives each type in it.
  const accepts = (handler: DeclaredPayload): boolean =>
    handler.discriminator?.isGuessed === true ||
    own.some(
      (payload) => payload === handler || isSameType(handler, { ...payload, discriminator: undefined }),
    );
  return groupByListener(payloads)
    .filter((handlers) => handlers.every((handler) => handler.failsOnOtherTypes && !accepts(handler)))
    .flatMap((handlers) => handlers.slice(0, 1));
}

export function isSameType(left: DeclaredPayload, right: DeclaredPayload): boolean {
  if (left.discriminator && right.discriminator)
    return left.discriminator.value === right.discriminator.value;
  // One class can be an envelope for several types, so its name does not identify one of them.
  if (left.discriminator || right.discriminator) return false;
  // All quoted types have the type ID of a string.
  if (left.isQuoted) return left.typeName === right.typeName;
  const sharesTypeId = left.typeId?.values.some((value) => right.typeId?.values.includes(value)) === true;
  return sharesTypeId || left.typeName === right.typeName;
}

/** Returns the number of lines to the payload's handler or use, or the largest integer for another file. */
export function measureDistance(
  { site, use = site }: DeclaredPayload,
  from: CodeLocation | undefined,
): number {
  const distances = [site, use].flatMap(({ path, line }) =>
    path === from?.path ? Math.abs(line - from.line) : [],
  );
  return Math.min(Number.MAX_SAFE_INTEGER, ...distances);
}

/**
 * Returns the payloads that can give a sample its value, best first. It prefers a type with fields to a text
 * or a map, then the preferred listener, then listeners to publishers. Among listeners, the type with the
 * most fields wins, because the others often read a part of it.
 */
export function rankSources(
  payloads: readonly DeclaredPayload[],
  preferred?: CodeLocation,
): readonly DeclaredPayload[] {
  const known = payloads.filter(
    ({ value }) => value !== undefined && (value.type ?? value.anyOf ?? value.enum),
  );
  const withFields = known.filter(({ value }) => countFields(value) > 0);
  // A listener that takes a text often parses it, so a text is not used if another type is unknown.
  const hasUnknownType = payloads.some(({ value }) => value === undefined);
  return (withFields.length > 0 || hasUnknownType ? withFields : known).toSorted(
    (a, b) =>
      measureDistance(a, preferred) - measureDistance(b, preferred) ||
      Number(a.role === 'writes') - Number(b.role === 'writes') ||
      countFields(b.value) - countFields(a.value),
  );
}

function countFields(schema: PayloadSchema | undefined): number {
  if (schema === undefined) return 0;
  const { properties = {}, items, anyOf = [] } = schema;
  return Math.max(Object.keys(properties).length, countFields(items), ...anyOf.map(countFields));
}

/** Returns true if the listener resolves the value, ignores it, or if its values are unknown. */
export function acceptsTypeId({ typeId }: DeclaredPayload, value: string): boolean {
  return (
    typeId === undefined || typeId.isIgnored || typeId.values.length === 0 || typeId.values.includes(value)
  );
}

export function getFileName({ site }: { readonly site: CodeLocation }): string {
  return site.path.slice(site.path.lastIndexOf('/') + 1);
}

/** Returns a file name that distinguishes the payload's file from those of `payloads`. */
export function getDistinctFileName({ site }: DeclaredPayload, payloads: readonly DeclaredPayload[]): string {
  const paths = payloads.map((payload) => payload.site.path);
  return shortenPath(site.path, paths);
}
