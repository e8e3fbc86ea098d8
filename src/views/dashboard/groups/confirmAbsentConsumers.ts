/** The confirmation with which the user declares consumers stopped that may still be running. */
import type { ClusterService } from '../../../client/clusterService.ts';
import {
  declareStopped,
  describeAbsentConsumers,
  readStoppedMembers,
} from '../../../client/groups/stoppedMembers.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';

/**
 * Call it after the user has confirmed a change, and before the wait for the group. It shows nothing unless
 * a consumer is absent. Returns false if the user cancels the change.
 */
export async function confirmAbsentConsumers(
  host: HostDialogs,
  service: Pick<ClusterService, 'eddy'>,
  groupId: string,
): Promise<boolean> {
  const { l10n } = host;
  const { absent = [] } = (await readStoppedMembers(service, groupId)) ?? {};
  const consumers = absent.filter(({ state }) => state !== 'closing');
  if (consumers.length === 0) return true;
  const consequence = l10n.t(
    'Eddy can wait until you have stopped it. Treat it as stopped only if it will not continue, because it could process messages from its old position.',
  );
  const declare = l10n.t('Treat as Stopped');
  const action = await host.confirm({
    severity: 'warning',
    message: l10n.t('A consumer of {0} may still be running.', groupId),
    detail: `${describeAbsentConsumers(consumers, l10n).join('\n')}\n\n${consequence}`,
    // The first action is the default, and this dialog directly follows another one.
    actions: [l10n.t('Wait'), declare],
  });
  if (action === declare) await declareStopped(service, groupId, consumers);
  return action !== undefined;
}
