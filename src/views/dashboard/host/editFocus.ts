/** The dialog for the patterns of the focus. It counts the matches while the user types. */
import type { Localizer } from '../../../base/localizer.ts';
import { matchesPattern } from '../../../base/text/wildcard.ts';
import { assessLists } from '../../../client/assessLists.ts';
import type { ClusterSnapshot } from '../../../services/clusters/live/clusterSnapshot.ts';
import type { LiveCluster } from '../../../services/clusters/live/liveCluster.ts';
import type { HostDialogs, InputMessage } from './dashboardHost.ts';

const maxLength = 2_000;

export async function editFocus(
  host: Pick<HostDialogs, 'input' | 'l10n'>,
  live: Pick<LiveCluster, 'focus' | 'snapshot'>,
): Promise<void> {
  const { l10n } = host;
  const text = await host.input({
    title: l10n.t('Edit Focus'),
    prompt: l10n.t(
      'Add topics and groups to those in your code. Separate names with spaces. * matches any characters.',
    ),
    placeholder: 'orders.* billing-*',
    value: live.focus.settings.patterns.join(' '),
    validate: (input) => checkPatterns(input, live.snapshot, l10n),
  });
  if (text !== undefined) await live.focus.setPatterns(splitPatterns(text));
}

function splitPatterns(text: string): readonly string[] {
  return text.split(/[\s,]+/).filter((pattern) => pattern !== '');
}

function checkPatterns(
  text: string,
  snapshot: ClusterSnapshot | undefined,
  l10n: Localizer,
): InputMessage | undefined {
  if (text.length > maxLength)
    return { severity: 'error', message: l10n.t('Enter at most {0} characters.', maxLength) };
  const patterns = splitPatterns(text);
  if (snapshot === undefined || patterns.length === 0) return undefined;
  const topics = snapshot.cluster.topics.filter(({ internal }) => !internal).map(({ name }) => name);
  const groups = snapshot.groups.map(({ groupId }) => groupId);
  const allNames = [...topics, ...groups];
  const unmatched = patterns.find((pattern) => !allNames.some((name) => matchesPattern(pattern, name)));
  if (unmatched !== undefined) {
    const message =
      assessLists(snapshot.cluster, snapshot).groups === 'complete'
        ? l10n.t('No topic or group matches {0}. Use * for any characters.', unmatched)
        : l10n.t('No visible topic or group matches {0}. Use * for any characters.', unmatched);
    return { severity: 'warning', message };
  }
  const count = (names: readonly string[]): number =>
    names.filter((name) => patterns.some((pattern) => matchesPattern(pattern, name))).length;
  const message = l10n.t('Matching topics: {0}. Matching groups: {1}.', count(topics), count(groups));
  return { severity: 'info', message };
}
