/** The cancellable notification that all group dialogs show while they wait for the consumers to stop. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  changeEmptyGroup,
  type GroupWait,
  type GroupWaitOptions,
} from '../../../client/groups/changeEmptyGroup.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { confirmAbsentConsumers } from './confirmAbsentConsumers.ts';
import { describeRejoinWait } from './describeRejoinWait.ts';
import type { GroupTarget } from './groupTarget.ts';

const timeoutMs = 5 * 60_000;
const pollIntervalMs = 1_000;

/** Executes a plan when the group is empty. Returns undefined if the wait is cancelled or times out. */
export async function executeWhenEmpty<Result>(
  host: HostDialogs,
  { service, group }: GroupTarget,
  execute: () => Promise<Result>,
): Promise<Result | undefined> {
  if (!(await confirmAbsentConsumers(host, service, group))) return undefined;
  const result = await withGroupWait(host, group, (options) =>
    changeEmptyGroup<Result>(service, group, { apply: execute }, options),
  );
  if (result === 'cancelled' || result === 'timedOut') return undefined;
  return result;
}

/** Runs the work, and notifies the user if it times out. */
export async function withGroupWait<Outcome>(
  host: HostDialogs,
  groupId: string,
  work: (options: GroupWaitOptions) => Promise<Outcome>,
): Promise<Outcome> {
  const { l10n } = host;
  // The notification has no title, because its message changes to an instruction.
  const outcome = await host.withProgress('', (signal, progress) => {
    progress.report({ increment: 0, message: l10n.t('Updating group {0}…', groupId) });
    const onWaiting = (wait: GroupWait): void =>
      progress.report({ increment: 0, message: describeWait(groupId, wait, l10n) });
    return work({ signal, pollIntervalMs, timeoutMs, onWaiting });
  });
  if (outcome === 'timedOut')
    void host.notify(
      'warning',
      l10n.t(
        'Nothing was changed, because consumers of {0} are still running. Stop them and try again.',
        groupId,
      ),
    );
  return outcome;
}

function describeWait(groupId: string, { runningCount, rejoinSeconds }: GroupWait, l10n: Localizer): string {
  if (runningCount > 0)
    return l10n.t(
      'Stop the consumers of {0} (running: {1}). Kafka allows this change only for an empty group. Eddy continues when they have stopped.',
      groupId,
      runningCount,
    );
  if (rejoinSeconds > 0) return describeRejoinWait(groupId, rejoinSeconds, l10n);
  return l10n.t('Updating group {0}…', groupId);
}
