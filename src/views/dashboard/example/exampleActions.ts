/** Starts, stops and removes the example for the user. */

import type { Localizer } from '../../../base/localizer.ts';
import { prefixClusterName } from '../../../client/clusterName.ts';
import type { ActionInputs } from '../actionInputs.ts';
import type { HostDialogs, NoticeSeverity } from '../host/dashboardHost.ts';
import type { Example } from './example.ts';
import type { ExampleAction, ExampleView } from './exampleProtocol.ts';

export async function runExampleAction(
  { host, cluster, show }: ActionInputs,
  action: ExampleAction,
): Promise<unknown> {
  // The editor's commands also start the cluster.
  if (host.runCommand !== undefined) {
    return await host.runCommand(
      action === 'connect' ? 'eddy.cluster.copyBootstrapServers' : `eddy.example.${action}`,
    );
  }
  const { example, access } = cluster;
  switch (action) {
    case 'start':
      return await startExample(
        host,
        access.choices.selected === 'embedded' ? example : undefined,
        (target) => {
          const watched = target && { topic: target.topic, group: target.group };
          show({ type: 'show', view: 'groups', ...watched });
        },
      );
    case 'stop':
      return example?.stop();
    case 'remove': {
      if (example === undefined) return undefined;
      const profile = access.current?.service.profile;
      const [severity, text] = await removeExample(example, host.l10n);
      return void host.notify(severity, prefixClusterName(text, profile));
    }
    case 'connect': {
      const servers = access.current?.service.profile.bootstrapServers.join(',');
      if (servers === undefined) return undefined;
      await host.copyText(servers);
      return void host.notify('status', host.l10n.t('Copied {0}', servers));
    }
  }
}

/**
 * Starts the example and opens the Groups view, where the user can watch the lag change.
 * @param example Undefined unless the embedded cluster is selected.
 */
export async function startExample(
  host: HostDialogs,
  example: Pick<Example, 'start'> | undefined,
  openGroups: (target?: ExampleView | null) => unknown,
): Promise<void> {
  if (example === undefined) {
    return void host.notify(
      'info',
      host.l10n.t('The example runs only in the embedded cluster of this window.'),
    );
  }
  // Load the page while the topic is being created.
  void openGroups();
  await openGroups(await example.start());
}

/** Returns the notice for the user. */
export async function removeExample(
  example: Pick<Example, 'remove'>,
  l10n: Localizer,
): Promise<readonly [NoticeSeverity, string]> {
  switch (await example.remove()) {
    case 'all':
      return ['status', l10n.t('The example was removed: its topic, its group and its traffic.')];
    case 'withoutTopic':
      return [
        'info',
        l10n.t(
          "The example's group and traffic were removed. Its topic had already been deleted. If a topic with that name was created again, it remains.",
        ),
      ];
    case 'nothing':
      return ['status', l10n.t('There is no example to remove.')];
  }
}
