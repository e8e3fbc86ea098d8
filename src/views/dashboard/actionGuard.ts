/** Keeps a double click from starting an action twice, with two dialogs that would both act. */
import type { DashboardRequest } from './dashboardProtocol.ts';

/**
 * The requests that prompt the user or change something once. Their handlers must not await a notification,
 * which may stay open. The other requests set the state of a view, or are meant to be repeated: `publish`
 * sends a message for each click, and `publishFile` may send a second file while the first is in progress.
 * `skipMessage` has a state of its own, because the user can cancel its wait.
 */
const actionTypes: ReadonlySet<unknown> = new Set<DashboardRequest['type']>([
  'abortTransaction',
  'brokerAction',
  'chooseColumn',
  'chooseFault',
  'chooseFilter',
  'createTopic',
  'decodeAs',
  'deleteTemporaryGroups',
  'example',
  'exportEvents',
  'exportRecords',
  'findingAction',
  'flowAssign',
  'flowCreateTopics',
  'flowDeny',
  'flowEditFocus',
  'flowForget',
  'flowRestore',
  'groupAction',
  'keepDraft',
  'keepRecord',
  'promptForTopic',
  'removeTestMessage',
  'renameTestMessage',
  'saveKafka',
  'schemaAction',
  'sendBack',
  'updateTestMessage',
]);

export class ActionGuard {
  readonly #running = new Set<string>();

  /**
   * Handles a message of the page, unless it repeats an action that has not finished.
   * @param onIgnoredSend called if it repeats Send Back for all shown messages, which can be other ones now
   */
  async run(
    message: unknown,
    handle: () => Promise<void> | undefined,
    onIgnoredSend?: () => void,
  ): Promise<void> {
    const { type, position } = Object(message);
    if (!actionTypes.has(type)) return await handle();
    const key = JSON.stringify(message);
    if (this.#running.has(key) && type === 'sendBack' && position === null) onIgnoredSend?.();
    if (this.#running.has(key)) return;
    this.#running.add(key);
    try {
      await handle();
    } finally {
      this.#running.delete(key);
    }
  }
}
