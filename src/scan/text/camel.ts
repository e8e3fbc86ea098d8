/** Apache Camel's routes in YAML, XML and properties: `uri: kafka:orders?brokers=…`. */
import type { NameOccurrence } from '../recogniser.ts';
import type { Setting } from './configTree.ts';
import { namesIn } from './names.ts';
import { inSource } from './writtenText.ts';

/** Keys whose values are addresses of a route; elsewhere `kafka:latest` is an image. */
const address = /^(?:uri|to|toD|from|wireTap|enrich|pollEnrich)$/;

export function routeNames({ path, text }: Setting): readonly NameOccurrence[] {
  if (!address.test(path.at(-1) ?? '')) return [];
  const [, scheme = '', topics = ''] = /^(\s*kafka:(?:\/\/)?)([\w.,-]+)(?:\?|\s*$)/.exec(text.value) ?? [];
  return inSource(text, namesIn({ value: topics, start: scheme.length }, /,/));
}
