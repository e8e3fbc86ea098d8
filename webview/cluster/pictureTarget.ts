/** The topic and the group that the user has last viewed, which the picture shows. */
import type {
  DashboardUpdate,
  GroupTopicSnapshot,
  PictureTarget,
} from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import * as frame from '../state/state.ts';

export const target = pageLifetime.signal<PictureTarget>({ topic: '', group: '', partition: 0 });
/** The topic of the other views at the last change of the target. The picture follows only a newer one. */
export const followedTopic = pageLifetime.signal('');

/** Omitted fields keep their values, except that another topic starts on its first page. */
export function changeTarget(
  change: { [Key in keyof PictureTarget]?: PictureTarget[Key] | undefined },
): void {
  const previous = target.value;
  const { topic = previous.topic, group = previous.group } = change;
  const partition = change.partition ?? (topic === previous.topic ? previous.partition : 0);
  followedTopic.value = frame.selectedTopic.value;
  if (topic === previous.topic && group === previous.group && partition === previous.partition) return;
  target.value = { topic, group, partition };
  post({ type: 'selectPicture', target: target.value });
}

/** Selects the topic for all views. */
export function chooseTopic(topic: string): void {
  frame.selectedTopic.value = topic;
  changeTarget({ topic });
}

export function followTopic(topic: string | undefined): void {
  if (topic !== undefined && topic !== followedTopic.value) changeTarget({ topic });
}

/** Follows a link, the side bar, and the group that is open in Groups. */
export function followSelection(message: DashboardUpdate): void {
  const view = frame.view.value;
  if (message.type === 'group' && message.group && view === 'groups') followGroup(message.group);
  if (view !== 'cluster') return;
  if (message.type === 'treeSelection') changeTarget(message.row);
  if (message.type === 'show' && (message.topic ?? message.group) !== undefined) changeTarget(message);
}

function followGroup({ group, topic, topics, topicRows }: GroupTopicSnapshot): void {
  const isNewer = frame.selectedTopic.value !== followedTopic.value;
  const viewed = isNewer ? frame.selectedTopic.value : target.value.topic;
  const fallback = topics.includes(viewed) ? viewed : topicRows[0]?.topic;
  changeTarget({ group, topic: topic || fallback });
}
