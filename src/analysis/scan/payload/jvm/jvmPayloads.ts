/** Finds the type of a listener's or a publisher's message in Java and Kotlin. */
import { LineIndex } from '../../../../base/text/lineIndex.ts';
import type { PayloadLanguage, PayloadSite, SourceWorkspace, TopicSite } from '../payloadType.ts';
import { ClassIndex } from './classIndex.ts';
import { describeAcceptedMessages } from './describeAcceptedMessages.ts';
import { describeBinding, describeChannel } from './describeBinding.ts';
import { describePublisher } from './describePublisher.ts';
import { type CodeSite, findListeners } from './findListeners.ts';
import { configFilePattern, ServiceConfig } from './serviceConfig.ts';

export const jvmPayloads: PayloadLanguage = { paths: /\.(?:java|kt|ya?ml|properties)$/, findSites };

function findSites(topicSite: TopicSite, workspace: SourceWorkspace): readonly PayloadSite[] {
  const { path, line, topic, role } = topicSite;
  const index = new ClassIndex(workspace, path);
  if (configFilePattern.test(path)) return describeBinding(topicSite, new ServiceConfig(index, topicSite));
  const file = index.readFile(path);
  if (file === undefined) return [];
  const lines = new LineIndex(workspace.read(path) ?? '');
  const site: CodeSite = {
    file,
    topic,
    isOnLine: ({ startIndex, endIndex }) =>
      lines.positionAt(startIndex).line <= line && line <= lines.positionAt(endIndex).line,
  };
  const config = new ServiceConfig(index, topicSite);
  // A channel without a `topic` setting has the name of its topic.
  if (workspace.read(path)?.includes('.reactive.messaging')) {
    const channels = describeChannel(role === 'writes' ? 'outgoing' : 'incoming', topic, config);
    if (channels.length > 0) return channels;
  }
  if (role === 'writes') return describePublisher(site, config);
  return findListeners(site, config).flatMap((listener) =>
    describeAcceptedMessages(listener, config).map((found) => ({
      ...found,
      failsOnOtherTypes: listener.failsOnOtherTypes,
    })),
  );
}
