/**
 * Finds the classes that represent outbox tables. If a connector publishes the rows, no code in the project
 * reads the topic column. A value in that column is therefore tentative: it counts as a topic only if another
 * file uses the same topic. See `UsePurpose.tentative`.
 */
import { toPropertyKey } from './resolve/accessPath.ts';
import type { OpenFile } from './resolve/openFile.ts';
import type { PropertySink } from './sinks.ts';

/** The columns from which an outbox relay takes the topic name. Debezium's default is `aggregatetype`. */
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
