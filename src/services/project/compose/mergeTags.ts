/** The tags `!reset` and `!override`, with which a Compose file discards values of earlier files. */
import type * as Yaml from 'yaml';
import { isObject } from '../../../base/json/isObject.ts';
import { asAttributes } from './composeService.ts';

/** The keys that lead to a value. */
export type KeyPath = readonly string[];

/** Replaces each tagged value with `{ [tag]: value }`, because tags are lost in the conversion to objects. */
export function wrapTaggedValues(yaml: typeof Yaml, document: Yaml.Document): void {
  yaml.visit(document, {
    Pair(_, pair) {
      const { value } = pair;
      if (!yaml.isNode(value) || (value.tag !== '!reset' && value.tag !== '!override')) return;
      const wrapper = new yaml.YAMLMap();
      wrapper.items.push(new yaml.Pair(new yaml.Scalar(value.tag), value));
      delete value.tag;
      pair.value = wrapper;
    },
  });
}

/** Returns the value without the wrappers, and adds the paths of the tagged values to `discarded`. */
export function unwrapTaggedValues(value: unknown, discarded: KeyPath[], path: KeyPath = []): unknown {
  if (!isObject(value) || Array.isArray(value)) return value;
  if ('!reset' in value || '!override' in value) {
    discarded.push(path);
    return unwrapTaggedValues(asAttributes(value)['!override'], discarded, path);
  }
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const unwrapped = unwrapTaggedValues(item, discarded, [...path, key]);
    return '!reset' in asAttributes(item) ? [] : [[key, unwrapped]];
  });
  return Object.fromEntries(entries);
}

/** Returns a copy without the value at the path. In a list, the key selects `KEY` or `KEY=value`. */
export function omitPath(value: unknown, [key, ...rest]: KeyPath): unknown {
  if (key === undefined) return undefined;
  if (Array.isArray(value))
    return value.filter((item) => rest.length > 0 || typeof item !== 'string' || item.split('=')[0] !== key);
  const { [key]: item, ...others } = asAttributes(value);
  if (item === undefined) return value;
  return rest.length === 0 ? others : { ...others, [key]: omitPath(item, rest) };
}
