/**
 * Access paths: the fields and getters that lead from an object to a topic name, as in `row.getType().topic`.
 */
import { type AccessStep, createMethodCall, type Expression, toPropertyName } from '../program.ts';

/** Longer paths are dropped, so that `node = node.next` cannot extend a path forever. */
const maxAccessLength = 3;

/** Returns undefined if the path would become too long. */
export function extendAccessPath(
  path: readonly AccessStep[],
  access: AccessStep,
): readonly AccessStep[] | undefined {
  return path.length < maxAccessLength ? [...path, access] : undefined;
}

/** Builds the expression that follows the path from `object`. */
export function applyAccessPath(object: Expression, path: readonly AccessStep[], offset: number): Expression {
  return path.reduce<Expression>(
    (receiver, { name, isCall }) =>
      isCall
        ? createMethodCall(receiver, name, [], offset)
        : { kind: 'member', object: receiver, name, offset },
    object,
  );
}

/** Returns the same key for `topic`, `Topic`, `_topic` and `getTopic()`. */
export function toPropertyKey(name: string): string {
  return toPropertyName(name.replace(/^[_#]+/, '')).toLowerCase();
}

/**
 * Returns the key of the property that a setter assigns. The key is the same for `setTopic`, `withTopic`, the
 * builder method `topic` and the assignment `topic=`.
 */
export function toSetterKey(method: string): string {
  return toPropertyKey(method.replace(/^(?:set|with)_?|=$/gi, ''));
}

export function formatAccessPath(path: readonly AccessStep[]): string {
  return path.map(({ name, isCall }) => (isCall ? `.${name}()` : `.${name}`)).join('');
}
