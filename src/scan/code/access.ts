/**
 * Access paths: the fields and getters that lead from an object to a topic name, as in `row.getType().topic`.
 */
import { type Access, type Expression, methodCall, propertyOf } from './program.ts';

/** Longer paths are dropped, so that `node = node.next` cannot extend a path forever. */
const maxAccessLength = 3;

/** Returns undefined if the path would become too long. */
export function extendPath(path: readonly Access[], access: Access): readonly Access[] | undefined {
  return path.length < maxAccessLength ? [...path, access] : undefined;
}

/** Builds the expression that follows the path from `object`. */
export function applyPath(object: Expression, path: readonly Access[], at: number): Expression {
  return path.reduce<Expression>(
    (of, { name, isCall }) => (isCall ? methodCall(of, name, [], at) : { kind: 'member', of, name, at }),
    object,
  );
}

/** The same for `topic`, `Topic`, `_topic` and `getTopic()`. */
export function propertyKey(name: string): string {
  return propertyOf(name.replace(/^[_#]+/, '')).toLowerCase();
}

/**
 * The `propertyKey` that a method sets: `setTopic`, `withTopic`, a builder's `topic`, and the assignment
 * `topic=`.
 */
export function setterKey(method: string): string {
  return propertyKey(method.replace(/^(?:set|with)_?|=$/gi, ''));
}

export function formatPath(path: readonly Access[]): string {
  return path.map(({ name, isCall }) => (isCall ? `.${name}()` : `.${name}`)).join('');
}
