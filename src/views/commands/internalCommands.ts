/** The commands of tree rows, links, lenses and quick fixes. They are not in the manifest. */
import type { CommandEntry } from './entry.ts';

export const internalCommands = {
  'eddy.cluster.attach': {},
  'eddy.cluster.useOtherPorts': {},
  'eddy.cluster.startTemporary': {},
  'eddy.cluster.openPortSetting': {},
  'eddy.topic.reveal': {},
  'eddy.cluster.editLogin': { target: 'savedCluster' },
  'eddy.schemas.retry': { target: 'registry' },
  'eddy.schemas.compareFile': { target: 'registry' },
  'eddy.kafkaFile.showMistake': { target: 'block' },
  'eddy.kafkaFile.showConsumer': { target: 'block' },
  'eddy.kafkaFile.createTopic': { writes: true, refreshes: false, takesCluster: true },
  'eddy.kafkaFile.registerSchema': { writes: true, refreshes: false, takesCluster: true },
  'eddy.kafkaFile.openSchema': { takesCluster: true },
  'eddy.kafkaFile.runTests': { takesCluster: true },
  'eddy.naming.ignore': {},
  'eddy.naming.markAsFalse': {},
  'eddy.naming.pickIgnoreOption': {},
  'eddy.naming.showIncomplete': {},
  'eddy.workspaceTopics.open': {},
} satisfies Record<`eddy.${string}`, CommandEntry>;
