/**
 * Building blocks for the schemas of webview requests. A webview is a separate program, so the host validates
 * every request. Unknown keys are removed. A request with any invalid field is ignored.
 */
import * as z from 'zod/mini';

/** The type of the data that a schema accepts, read-only at every level. */
export type Infer<Schema> = DeepReadonly<z.output<Schema>>;

type DeepReadonly<T> = T extends object ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> } : T;

/** The name of a topic, group or cluster. Kafka enforces its own, lower limits. */
export const resourceName = text(1_000);

export const side = z.enum(['key', 'value']);

/** Any object except an array. Its keys are preserved. */
export const anyObject = z.looseObject({});

/** A request with the given fields. Several types can share the same fields. */
export function request<const Type extends string, Fields extends z.core.$ZodShape>(
  type: Type | readonly Type[],
  fields: Fields,
) {
  return z.object({ type: z.literal<readonly Type[]>(typeof type === 'string' ? [type] : type), ...fields });
}

/** Any of the requests. Their schemas are created on first use, which keeps the activation fast. */
export function requestUnion<
  Requests extends readonly [z.core.$ZodTypeDiscriminable, ...z.core.$ZodTypeDiscriminable[]],
>(createRequests: () => Requests) {
  return z.lazy(() => z.discriminatedUnion('type', createRequests()));
}

/**
 * A string of at most `maxLength` UTF-16 code units. `z.maxLength` is not used, because it counts code points
 * and would allow strings of twice the size.
 */
export function text(maxLength: number) {
  return z.string().check(z.refine((value) => value.length <= maxLength));
}

/** An integer in a range that includes both ends. */
export function integer(min: number, max = Number.MAX_SAFE_INTEGER) {
  return z.int().check(z.gte(min), z.lte(max));
}
