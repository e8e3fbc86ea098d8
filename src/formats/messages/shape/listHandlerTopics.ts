/** Finds the topics that carry the type of each handler in a listener with several topics. */
import type { DeclaredPayload } from './declaredPayload.ts';

interface HandlerTopics {
  readonly line: number;
  /** The topics to which the code publishes the type. If there are none, all topics of the handler. */
  readonly topics: readonly string[];
}

export function listHandlerTopics(
  path: string,
  payloadsByTopic: ReadonlyMap<string, readonly DeclaredPayload[]>,
): readonly HandlerTopics[] {
  const handlers = new Map<number, { readonly read: Set<string>; readonly published: Set<string> }>();
  for (const [topic, payloads] of payloadsByTopic) {
    const publishers = payloads.filter(({ role }) => role === 'writes');
    for (const { role, site, typeName } of payloads) {
      if (role !== 'reads' || site.path !== path) continue;
      const handler = handlers.get(site.line) ?? { read: new Set(), published: new Set() };
      handlers.set(site.line, handler);
      handler.read.add(topic);
      // Services often have their own copy of a class, so the declarations are not compared.
      if (publishers.some((publisher) => publisher.typeName === typeName)) handler.published.add(topic);
    }
  }
  return [...handlers].map(([line, { read, published }]) => ({
    line,
    topics: [...(published.size > 0 ? published : read)],
  }));
}
