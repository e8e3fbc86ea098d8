/**
 * Finds outbox tables. A connector may publish their rows, in which case no code in the project reads the
 * topic from a row. A value in such a row therefore counts as a topic only if another file uses the same
 * topic. See `UsePurpose.tentative`.
 */
import { toPropertyKey } from './accessPath.ts';
import type { OpenFile } from './crossFileResolver.ts';
import type { PropertySink } from './sinks.ts';

/** The columns that a relay routes by. Debezium's default is `aggregatetype`. */
const routingColumn = /^(?:topic(?:name)?|destination|eventtype|aggregatetype)$/;

export function declaresOutbox(text: string): boolean {
  return /\b(?:class|record|type|interface)\s+\w*Out[bB]ox/.test(text);
}

export function findOutboxProperties({ importContext: { path }, scopes }: OpenFile): readonly PropertySink[] {
  return scopes.classNames
    .filter((owner) => /Out[bB]ox/.test(owner))
    .flatMap((owner) =>
      scopes
        .getMembers(owner)
        .filter(
          ({ name, isFunction }) =>
            isFunction !== true && routingColumn.test(toPropertyKey(name).replaceAll('_', '')),
        )
        .map(({ name }): PropertySink => {
          const access = [{ name, isCall: false }];
          return { kind: 'property', path, owner, access, purpose: { role: 'writes', tentative: 'outbox' } };
        }),
    );
}
