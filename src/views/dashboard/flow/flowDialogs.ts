/** The dialogs of the Flow view: the confirmation of new topics, and the choice of the code to open. */
import { formatLimitedList } from '../../../base/text/formatLimitedList.ts';
import type { NewTopic } from '../../../client/model.ts';
import type { ProjectFlowCode } from '../dashboardInputs.ts';
import type { ClusterChoices } from '../dashboardProtocol.ts';
import type { DashboardHost, HostDialogs } from '../host/dashboardHost.ts';
import { requireMember } from '../host/requireMember.ts';
import type { FlowCodeSource } from './flowCode.ts';

/**
 * Does not prompt for the embedded cluster. Other people may use any other, and partitions cannot be removed.
 */
export async function confirmNewTopics(
  host: HostDialogs,
  topics: readonly NewTopic[],
  choices: ClusterChoices,
): Promise<boolean> {
  if (choices.selected === 'embedded') return true;
  const { l10n } = host;
  const cluster = choices.all.find(({ id }) => id === choices.selected)?.name ?? '';
  const lines = topics.map(({ name, partitions }) =>
    partitions < 0 ? name : l10n.t('{0} (partitions: {1})', name, partitions),
  );
  const action = await host.confirm({
    severity: 'warning',
    message: l10n.t('Create the missing topics ({0}) on {1}?', topics.length, cluster),
    detail: formatLimitedList(lines, l10n, { separator: '\n', maxItems: 20 }),
    actions: [l10n.t('Create')],
  });
  return action !== undefined;
}

/** Combines the project's code with the host's way to open it. */
export function createFlowCodeSource(host: DashboardHost, code: ProjectFlowCode): FlowCodeSource {
  return {
    read: () => code.read(),
    onDidChange: (listener) => code.onDidChange(listener),
    getProgress: () => code.getProgress(),
    getDeclarations: () => code.getDeclarations(),
    async open(service, selection) {
      const opener = requireMember(host, 'code').code;
      const lines = (await code.locate?.(service, selection)) ?? [];
      const { source } = selection;
      const selected = lines.find(
        ({ file, line }) => line === source?.line && file.replaceAll('\\', '/').endsWith(`/${source.path}`),
      );
      if (selected !== undefined) return await opener.openOneOf(service, [selected]);
      if (lines.length > 0) return await opener.openOneOf(service, lines);
      void host.notify('info', host.l10n.t('No code of {0} was found in this workspace.', service));
    },
  };
}
