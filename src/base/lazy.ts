/** Defers the creation of an expensive constant, so that loading its module stays fast. */

/** Returns a function that calls `create` on its first call, and always returns that result. */
export function lazy<Value extends object>(create: () => Value): () => Value {
  let value: Value | undefined;
  return () => {
    value ??= create();
    return value;
  };
}
