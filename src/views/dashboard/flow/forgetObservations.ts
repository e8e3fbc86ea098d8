/** The dialog that lists the remembered arrows of the workspace, and forgets one or all of them. */
import { errorMessage } from '../../../base/errors.ts';
import { type Observation, toArrowKey, toServicePath } from '../../../services/flow/memory/observation.ts';
import { formatTimestamp } from '../../../services/run/formatRecord.ts';
import type { DashboardHost, PickItem } from '../host/dashboardHost.ts';
import type { FlowCode } from './flowCode.ts';
import type { LiveFlow } from './liveFlow.ts';

export async function forgetObservations(
  host: DashboardHost,
  { services }: Pick<FlowCode, 'services'>,
  flow: Pick<LiveFlow, 'observations' | 'forget'>,
): Promise<void> {
  const { l10n } = host;
  const names = new Map(services.map((service) => [toServicePath(service), service.name]));
  const own = flow.observations.filter(({ folder }) => names.has(folder));
  const oldestFirst = own.toSorted((a, b) => a.seenAt - b.seenAt);
  const latestByArrow = new Map(oldestFirst.map((observation) => [toArrowKey(observation), observation]));
  const items = [...latestByArrow.values()].map((observation): PickItem<readonly Observation[]> => {
    const { folder, program, kind, topic, seenAt } = observation;
    const service = program?.name ?? names.get(folder);
    const date = formatTimestamp(seenAt, l10n.getShownZone(), l10n).slice(0, 'yyyy-mm-dd'.length);
    return {
      label: kind === 'group' ? `${topic} → ${service}` : `${service} → ${topic}`,
      description: l10n.t('last seen {0}', date),
      value: [observation],
    };
  });
  const all = { label: l10n.t('Forget all in this workspace'), value: own, isFallback: true };
  const selected = await host.pick([...items, all], { title: l10n.t('Select a remembered arrow to forget') });
  if (selected === undefined) return;
  if (selected === own) {
    const message = l10n.t('Forget all remembered arrows of this workspace ({0})?', items.length);
    const action = l10n.t('Forget');
    if ((await host.confirm({ severity: 'warning', message, actions: [action] })) !== action) return;
  }
  try {
    await flow.forget(selected);
  } catch (error) {
    void host.notify('error', l10n.t('The arrows are still stored: {0}', errorMessage(error)));
  }
}
