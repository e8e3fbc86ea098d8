/** Applies the query parameters `offset` and `limit` to a list response. */
import type { HandlerContext } from './handlerContext.ts';
import { RegistryApiError } from './registryApiError.ts';

/**
 * A limit of 0 or less selects `maxItems`, as in Confluent's registry. Clients send -1 for "no limit".
 * @throws {RegistryApiError} if a parameter is invalid
 */
export function paginate<Item>(
  context: HandlerContext,
  items: readonly Item[],
  maxItems = Number.POSITIVE_INFINITY,
): readonly Item[] {
  const offset = getIntegerParam(context, 'offset');
  const limit = getIntegerParam(context, 'limit');
  if (offset < 0) throw new RegistryApiError('badRequest', '"offset" must be 0 or higher.');
  return items.slice(offset, offset + (limit > 0 ? Math.min(limit, maxItems) : maxItems));
}

function getIntegerParam({ query }: HandlerContext, name: string): number {
  const text = query.get(name) || '0';
  if (/^-?\d+$/.test(text)) return Number(text);
  throw new RegistryApiError('badRequest', `"${name}" must be a whole number, but is '${text}'.`);
}
