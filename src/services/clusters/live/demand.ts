/** The declaration of the data that a view shows. */
import type { GroupDetail, TopicInfo } from '../../../client/model.ts';

export interface Demand {
  /** The topics on screen or in the focus. Their offsets are refreshed often. */
  readonly topics?: readonly string[];
  /** The groups on screen or in the focus. */
  readonly groups?: readonly string[];
  /** The topics that the user has opened or has in focus. Their messages may be read. */
  readonly openedTopics?: readonly string[];
  /** The groups that the user has opened or has in focus. Their waiting messages may be read. */
  readonly openedGroups?: readonly string[];
  /** The topics whose size and retention are on screen. */
  readonly detailedTopics?: readonly string[];
}

/** Called before each poll, with all known topics and groups. */
export type DemandSelector = (topics: readonly TopicInfo[], groups: readonly GroupDetail[]) => Demand;

/** `screenTopics` and `screenGroups` are from the views whose lists fit on a screen. */
export type MergedDemand = Readonly<
  Record<keyof Demand | 'screenTopics' | 'screenGroups', ReadonlySet<string>>
>;

/** A tree cannot know which of its rows are scrolled into view, so it declares more than this. */
const maxScreenRows = 80;

/** In the result, `topics` and `groups` include the opened ones, which come first. */
export function mergeDemands(demands: readonly Demand[]): MergedDemand {
  const collect = (...keys: readonly (keyof Demand)[]): ReadonlySet<string> =>
    new Set(keys.flatMap((key) => demands.flatMap((demand) => demand[key] ?? [])));
  const collectScreens = (key: keyof Demand): ReadonlySet<string> =>
    new Set(
      demands
        .map((demand) => [...new Set(demand[key])])
        .filter(({ length }) => length <= maxScreenRows)
        .flat(),
    );
  return {
    screenTopics: collectScreens('topics'),
    screenGroups: collectScreens('groups'),
    topics: collect('openedTopics', 'topics'),
    groups: collect('openedGroups', 'groups'),
    openedTopics: collect('openedTopics'),
    openedGroups: collect('openedGroups'),
    detailedTopics: collect('detailedTopics'),
  };
}
