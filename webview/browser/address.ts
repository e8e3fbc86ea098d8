/** The address of a view, such as `#/groups?group=billing&topic=orders`. */
import type { DashboardViewId } from '../../src/views/dashboard/dashboardProtocol.ts';

/** An empty name means that nothing is selected. */
export interface ViewAddress {
  readonly view: DashboardViewId;
  readonly topic: string;
  readonly group: string;
}

/** The host rejects requests with longer names. */
const maxNameLength = 1_000;

export function formatAddress({ view, topic, group }: ViewAddress): string {
  const query = new URLSearchParams();
  if (group !== '') query.set('group', group);
  if (topic !== '') query.set('topic', topic);
  return query.size === 0 ? `#/${view}` : `#/${view}?${query}`;
}

/** Returns undefined if the fragment does not name one of the views. */
export function parseAddress(fragment: string, views: readonly DashboardViewId[]): ViewAddress | undefined {
  const [, name, search] = /^#\/(\w+)(?:\?(.*))?$/.exec(fragment) ?? [];
  const view = views.find((id) => id === name);
  if (view === undefined) return undefined;
  const query = new URLSearchParams(search);
  const read = (key: string): string => (query.get(key) ?? '').slice(0, maxNameLength);
  return { view, topic: read('topic'), group: read('group') };
}

/**
 * Returns true if Back should return to the previous address. An incomplete address is replaced instead, so
 * that typing a topic's name or selecting a default does not fill the history.
 */
export function isNavigation(
  previous: ViewAddress,
  next: ViewAddress,
  hasTopic: (name: string) => boolean,
): boolean {
  if (previous.view !== next.view) return true;
  if (next.view === 'groups') return previous.group !== '' && previous.group !== next.group;
  return previous.topic !== next.topic && hasTopic(previous.topic);
}
