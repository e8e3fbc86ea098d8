/** Finds topics in Apache Camel routes in YAML, XML and properties files: `uri: kafka:orders?brokers=…`. */
import type { NameOccurrence } from '../recogniserResult.ts';
import type { ConfigSetting } from './configTree.ts';
import { parseNames } from './names.ts';
import { mapToSource } from './scalars.ts';

/** The keys whose values are endpoint URIs. Under other keys, `kafka:latest` is a container image. */
const uriKey = /^(?:uri|to|toD|from|wireTap|enrich|pollEnrich)$/;

export function findCamelRouteTopics({ path, text }: ConfigSetting): readonly NameOccurrence[] {
  if (!uriKey.test(path.at(-1) ?? '')) return [];
  const [, scheme = '', topics = ''] = /^(\s*kafka:(?:\/\/)?)([\w.,-]+)(?:\?|\s*$)/.exec(text.value) ?? [];
  return mapToSource(text, parseNames({ value: topics, start: scheme.length }, /,/));
}
