/**
 * ListTransactions: lists the transactional IDs that this node coordinates. v1 filters by duration, and v2 by
 * pattern.
 */
import { RE2JS } from 're2js';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { listTransactionsApi } from '../../../formats/protocol/messages/listTransactions.ts';
import { transactionStates } from '../../../formats/protocol/messages/transactionLogRecord.ts';
import { handler } from './handler.ts';

export const listTransactions = handler({
  api: listTransactionsApi,
  acls: {
    filterResponse: (response, permissions) => ({
      ...response,
      transactionStates: response.transactionStates.filter(({ transactionalId }) =>
        permissions.allows('describe', 'transactionalId', transactionalId),
      ),
    }),
  },
  handle(broker, request, _context, respond) {
    const { stateFilters, producerIdFilters, durationFilter, transactionalIdPattern } = request;
    const fail = (errorCode: number): void =>
      respond({ errorCode, unknownStateFilters: [], transactionStates: [] });
    if (broker.transactions.isLoading) return fail(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
    const pattern = compilePattern(transactionalIdPattern);
    if (pattern === undefined) return fail(errorCodes.INVALID_REGULAR_EXPRESSION);
    const all = [...broker.transactions.shards()].flatMap((shard) => [...shard.transactions]);
    const matchingTransactions = all.filter(
      ({ transactionalId, producerId, state, startedAt }) =>
        (stateFilters.length === 0 || stateFilters.includes(state)) &&
        (producerIdFilters.length === 0 || producerIdFilters.includes(producerId)) &&
        (durationFilter < 0 || broker.timers.now - startedAt > durationFilter) &&
        pattern.matches(transactionalId),
    );
    respond({
      errorCode: errorCodes.NONE,
      unknownStateFilters: stateFilters.filter(
        (state) => !transactionStates.some((validState) => validState === state),
      ),
      transactionStates: matchingTransactions.map(({ transactionalId, producerId, state }) => ({
        transactionalId,
        producerId,
        transactionState: state,
      })),
    });
  },
  failed: (_request, errorCode) => ({ errorCode, unknownStateFilters: [], transactionStates: [] }),
});

/** Compiles a pattern with RE2, as Kafka does. Returns undefined if it is invalid. */
function compilePattern(text: string | null): RE2JS | undefined {
  try {
    return RE2JS.compile(text || '.*', RE2JS.DOTALL);
  } catch {
    return undefined;
  }
}
