/** The localized strings of the ZooKeeper comparison. */
import type { Localizer } from '../../base/localizer.ts';

export function comparisonStrings(l10n: Localizer) {
  return { ...choices(l10n), ...lanes(l10n), ...table(l10n) };
}

function choices(l10n: Localizer) {
  return {
    zookeeper: l10n.t('ZooKeeper'),
    comparedFault: l10n.t('Fault'),
    noFault: l10n.t('No fault yet'),
    zookeeperUnavailable: l10n.t('ZooKeeper unavailable'),
    compareNothing: l10n.t('Kill the controller to see how this cluster and a cluster with ZooKeeper react.'),
    compareNeedsBrokers: l10n.t('The comparison needs at least 2 brokers.'),
    killController: l10n.t('Kill the controller'),
    defaultTimeouts: l10n.t('Default session timeouts in Kafka: 9 s with KRaft, 18 s with ZooKeeper'),
  };
}

function lanes(l10n: Localizer) {
  return {
    kraft: l10n.t('KRaft'),
    tagMeasured: l10n.t('measured'),
    tagModel: l10n.t('model'),
    waitsElection: l10n.t('controller election'),
    waitsSession: l10n.t('session timeout'),
    waitsMajority: l10n.t('no majority'),
    waitsZookeeper: l10n.t('no elections'),
    pinController: l10n.t('controller {0}'),
    pinLeaders: l10n.t('leaders {0}'),
    legendWaits: l10n.t('waiting'),
    legendRequests: l10n.t('reading and writing'),
    legendLeaders: l10n.t('new leaders elected'),
    notMeasured: l10n.t('The ZooKeeper lane is a model of Kafka 3.9, not a measurement.'),
    modelAssumes: l10n.t(
      'It assumes a running ZooKeeper, the session timeout of this cluster ({0}), 2 ms per request, and 10 requests at a time.',
    ),
    whyNoZookeeper: l10n.t(
      'Kafka 4 has removed ZooKeeper. With KRaft, there is no second system to run, and a new controller does not have to read all metadata first.',
    ),
  };
}

function table(l10n: Localizer) {
  return {
    rowDetection: l10n.t('Detection'),
    kraftDetects: l10n.t('After {0}, the controller fenced broker {1}.'),
    zookeeperDetects: l10n.t('After {0}, the ZooKeeper session of broker {1} ends.'),
    rowController: l10n.t('New controller'),
    kraftElects: l10n.t('After {0}, the voters elected broker {1}.'),
    zookeeperElects: l10n.t('After {0}, the first broker that creates /controller becomes the controller.'),
    rowReads: l10n.t('Initial reads'),
    kraftReads: l10n.t('None. The controller already has the metadata log.'),
    zookeeperReadsAll: l10n.t('{0} znodes: all brokers, topics, and partitions.'),
    zookeeperReads: l10n.t('{0} znodes: the other brokers, and the partitions that broker {1} led.'),
    rowChanges: l10n.t('Changes'),
    kraftChanges: l10n.t('Records in the metadata log, which all brokers fetch.'),
    zookeeperChanges: l10n.t('Writes to ZooKeeper: {0}, requests to brokers: {1}'),
    rowLeaders: l10n.t('New leaders'),
    leadersAfter: l10n.t('After {0}'),
    notYet: l10n.t('Not yet'),
    notBefore: l10n.t('Only after broker {0} came back'),
    rowLarge: l10n.t('Large cluster'),
    largePartitions: l10n.t('{0} partitions'),
    kraftLarge: l10n.t('A new controller still needs no initial reads.'),
    zookeeperLarge: l10n.t('A new controller reads {0} znodes first: about {1}.'),
    rowMessages: l10n.t('Messages'),
    outageMessages: l10n.t('Leaders still accept and return messages.'),
    rowElections: l10n.t('Elections'),
    outageElections: l10n.t('No new leaders, ISR changes, or topics until ZooKeeper is back.'),
    kraftWithoutZookeeper: l10n.t('Not affected.'),
    kraftStops: l10n.t('Not affected. Elections stop only without a majority of voters.'),
  };
}
