/** Reads the view, topic and position at which the Open Dashboard command opens. */
import type { DashboardViewId, MessagesStart } from './dashboardProtocol.ts';
import { dashboardViewId } from './frameRequests.ts';
import { type ListenerLocation, listenerLocation } from './publish/publishRequests.ts';

/** The argument of `eddy.panel.open`. Tree rows and code lenses pass it. */
export interface OpenDashboardOptions {
  readonly view?: DashboardViewId;
  readonly topic?: string;
  /** The candidates for `topic`. */
  readonly topics?: readonly string[] | undefined;
  readonly group?: string;
  readonly start?: MessagesStart;
  readonly listener?: ListenerLocation;
  readonly revealsHistory?: boolean;
}

/** Returns the valid fields of the command's argument. Any extension can call the command. */
export function readOpenOptions(value: unknown): OpenDashboardOptions {
  if (typeof value !== 'object' || value === null) {
    return {};
  }
  const { view, topic, topics, group, partition, offset, time, listener, revealsHistory } = value as Readonly<
    Record<string, unknown>
  >;
  const parsedView = dashboardViewId.safeParse(view).data;
  const parsedListener = listenerLocation.safeParse(listener).data;
  return {
    topics: Array.isArray(topics) ? topics.map(String) : undefined,
    ...(parsedView && { view: parsedView }),
    ...(revealsHistory === true && { revealsHistory }),
    ...(parsedListener && { listener: parsedListener }),
    ...(typeof topic === 'string' ? { topic } : {}),
    ...(typeof group === 'string' ? { group } : {}),
    ...(typeof time === 'number' ? { start: { time } } : {}),
    ...(typeof partition === 'number' && typeof offset === 'number' ? { start: { partition, offset } } : {}),
  };
}

export function getRequestedView({ view, topic, group }: OpenDashboardOptions): DashboardViewId | undefined {
  if (view !== undefined) return view;
  if (group !== undefined) return 'groups';
  return topic === undefined ? undefined : 'publish';
}
