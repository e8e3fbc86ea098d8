/** Declares the data that the Kafka and Consumer Groups views show. */
import type { GroupDetail, TopicInfo } from '../../client/model.ts';
import { isUserTopic } from '../../formats/naming/derivedTopics.ts';
import type { ClusterFocus } from '../../services/clusters/live/clusterFocus.ts';
import type { Demand } from '../../services/clusters/live/demand.ts';
import { schemasTopic } from '../../services/clusters/live/registryWatcher.ts';
import { arrangeGroups, arrangeTopics, defaultViewOptions, type TreeViewOptions } from './viewOptions.ts';

interface ShownTrees {
  readonly viewOptions?: TreeViewOptions;
  readonly showsTopics?: boolean;
  readonly showsGroups?: boolean;
  readonly showsInternal?: boolean;
  readonly showsSchemas?: boolean;
}

/** VS Code does not report the scroll position of a tree, so every listed row counts as shown. */
export function getTreeDemand(
  focus: ClusterFocus,
  topics: readonly TopicInfo[],
  groups: readonly GroupDetail[],
  {
    viewOptions = defaultViewOptions,
    showsTopics = true,
    showsGroups = true,
    showsInternal,
    showsSchemas,
  }: ShownTrees = {},
): Demand {
  const options = { ...viewOptions, focus: focus.select(topics, groups) };
  const candidates = showsInternal ? topics : topics.filter(isUserTopic);
  const sortsAll = options.sort === 'records' && options.focus === undefined;
  const topicRows = sortsAll ? candidates : arrangeTopics(candidates, options, () => undefined).visible;
  const registryTopics = topics.filter(({ name }) => showsSchemas && name === schemasTopic);
  const groupRows = showsGroups ? arrangeGroups(focus.markFolded(groups), options).visible : [];
  const focused = focus.getDemand(topics, groups);
  return {
    ...focused,
    topics: showsTopics ? [...topicRows, ...registryTopics].map(({ name }) => name) : [],
    groups: [...new Set([...(focused.groups ?? []), ...groupRows.map(({ groupId }) => groupId)])],
  };
}
