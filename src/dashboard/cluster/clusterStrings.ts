/** The localized strings of the Cluster view. */
import type { Localizer } from '../../base/localizer.ts';

export function clusterStrings(l10n: Localizer) {
  return {
    ...quorum(l10n),
    ...transactions(l10n),
    ...cards(l10n),
    ...faults(l10n),
    ...timeline(l10n),
    ...reasons(l10n),
  };
}

function quorum(l10n: Localizer) {
  return {
    clusterToolbar: l10n.t('Quorum'),
    quorumLeader: l10n.t('KRaft quorum leader'),
    quorumNode: l10n.t('node {0}'),
    quorumForbidden: l10n.t('unknown: needs Describe on the cluster'),
    quorumEpoch: l10n.t('epoch'),
    quorumVoters: l10n.t('voters'),
    majoritySpare: l10n.t('{0} of {1} voters running, can lose {2}'),
    majorityNone: l10n.t('{0} of {1} voters running, quorum at risk'),
    majorityLost: l10n.t('No quorum: {0} of {1} voters running'),
    legendLead: l10n.t('lead'),
    legendLeader: l10n.t('leader'),
    legendFollower: l10n.t('follower'),
    legendOut: l10n.t('out of sync'),
    legendOff: l10n.t('offline'),
    clearAllFaults: l10n.t('Clear all faults'),
    underReplicated: l10n.t('under-replicated partitions: {0}'),
    moving: l10n.t('partitions being moved: {0}'),
    withoutLeader: l10n.t('partitions without a leader: {0}'),
    allHealthy: l10n.t('every partition has a leader and all replicas in sync'),
    faultsNeedEmbedded: l10n.t('Faults, events, and requests are available only for the embedded cluster'),
    keepsEvents: l10n.t('Shows the latest 2,000 events and 5,000 requests'),
  };
}

function transactions(l10n: Localizer) {
  return {
    openTransactions: l10n.t('Open transactions'),
    transactionOpen: l10n.t('open for {0}'),
    transactionCommitting: l10n.t('committing, open for {0}'),
    transactionAborting: l10n.t('aborting, open for {0}'),
    transactionsUnsupported: l10n.t('This cluster cannot list open transactions. Kafka 3.0 or later can.'),
    transactionsForbidden: l10n.t('You do not have permission to list open transactions.'),
    abort: l10n.t('Abort'),
    abortTransaction: l10n.t('Abort the transaction of {0}'),
  };
}

function cards(l10n: Localizer) {
  return {
    brokerCards: l10n.t('Brokers'),
    brokerName: l10n.t('Broker {0}'),
    stateRunning: l10n.t('running'),
    stateStopped: l10n.t('stopped'),
    stateKilled: l10n.t('killed'),
    stateUnreachable: l10n.t('unreachable'),
    controllerTag: l10n.t('controller'),
    isolatedTag: l10n.t('isolated'),
    slowTag: l10n.t('latency +{0} ms'),
    faultsTag: l10n.t('{0} faults'),
    cardQuorum: l10n.t('Quorum'),
    cardLeads: l10n.t('Leader'),
    cardInSync: l10n.t('In sync'),
    cardRequests: l10n.t('Requests/s'),
    ofReplicas: l10n.t('{0} of {1}'),
    quorumIsLeader: l10n.t('leader'),
    quorumBehind: l10n.t('voter, lag {0}'),
    quorumUnknown: l10n.t('unknown'),
    quorumDown: l10n.t('unreachable'),
    noReplicas: l10n.t('no replicas'),
    countLeads: l10n.t('{0} leader'),
    countFollows: l10n.t('{0} follower'),
    countOut: l10n.t('{0} out of sync'),
    chipLabel: l10n.t('partition {0}: {1}'),
  };
}

function faults(l10n: Localizer) {
  return {
    brokerMenu: l10n.t('Actions for broker {0}'),
    startBroker: l10n.t('Start'),
    actionKill: l10n.t('Kill'),
    actionKillDetail: l10n.t('stops without a clean shutdown, like a crash'),
    actionStop: l10n.t('Stop'),
    actionStopDetail: l10n.t('moves its partition leaders to other brokers first'),
    actionIsolate: l10n.t('Isolate'),
    actionIsolateDetail: l10n.t('disconnects it from the other brokers, but not from clients'),
    actionLatency: l10n.t('Add {0} ms network latency'),
    actionLatencyDetail: l10n.t('delays each message between it and the other brokers'),
    actionInjectFault: l10n.t('Inject fault…'),
    actionInjectFaultDetail: l10n.t('client requests fail, are delayed, or get no response'),
    actionClearFaults: l10n.t('Clear faults'),
    actionClearFaultsDetail: l10n.t('ends isolation, network latency, and request faults'),
  };
}

function timeline(l10n: Localizer) {
  return {
    timeline: l10n.t('Timeline'),
    requests: l10n.t('Requests'),
    whatToShow: l10n.t('View'),
    filterEvents: l10n.t('Filter, for example: broker 3'),
    filterRequests: l10n.t('Filter, for example: Produce'),
    newestFirst: l10n.t('Newest first. Effects are listed below their cause, with the elapsed time.'),
    noEvents: l10n.t('No events yet. Kill a broker to see how the cluster reacts.'),
    noRequests: l10n.t('No requests yet. Client requests appear here.'),
    hideRoutine: l10n.t('Hide Fetch, Heartbeat, and requests from Eddy'),
    exportEvents: l10n.t('Open as JSON'),
    pausedNewCount: l10n.t('paused, {0} new'),
    kindAction: l10n.t('Action'),
    kindElection: l10n.t('Election'),
    kindBroker: l10n.t('Broker'),
    kindLeader: l10n.t('Leader'),
    kindIsr: l10n.t('ISR'),
    kindTopic: l10n.t('Topic'),
    kindHealthy: l10n.t('Recovered'),
    kindRebalance: l10n.t('Rebalance'),
    columnApi: l10n.t('API'),
    columnClient: l10n.t('Client'),
    columnBroker: l10n.t('Broker'),
    columnWaited: l10n.t('Wait time'),
    columnError: l10n.t('Error'),
    noError: l10n.t('none'),
  };
}

function reasons(l10n: Localizer) {
  return {
    eventKill: l10n.t('Broker {0} killed'),
    eventStop: l10n.t('Stopping broker {0}'),
    eventStart: l10n.t('Broker {0} started'),
    eventIsolate: l10n.t('Broker {0} isolated'),
    eventSlow: l10n.t('Broker {0}: {1} ms network latency added'),
    eventFault: l10n.t('Fault injected into broker {0}: {1}'),
    faultDelayed: l10n.t('{0} delayed by {1} ms'),
    faultDisconnect: l10n.t('connection closed on {0}'),
    faultDropResponse: l10n.t('response to {0} dropped'),
    faultError: l10n.t('{0} returns {1}'),
    faultOnce: l10n.t('once'),
    faultTimes: l10n.t('{0} times'),
    eventHeal: l10n.t('Faults on broker {0} cleared'),
    eventHealAll: l10n.t('All faults cleared'),
    eventController: l10n.t('Broker {0} is now the controller'),
    eventControllerBefore: l10n.t('previously broker {0}'),
    eventFenced: l10n.t('Broker {0} fenced'),
    eventUnfenced: l10n.t('Broker {0} unfenced'),
    unfencedWhy: l10n.t('it caught up and sends heartbeats to the controller'),
    reasonShutdown: l10n.t('broker {0} is shutting down'),
    reasonHeartbeatTimeout: l10n.t('broker {0} sent no heartbeat in time'),
    reasonRestarted: l10n.t('broker {0} restarted'),
    reasonUnregistered: l10n.t('broker {0} is no longer registered'),
    leaderPreferred: l10n.t('broker {0} is the preferred leader'),
    reasonLeadershipMoved: l10n.t('leadership moved from broker {0}'),
    eventLeader: l10n.t('{0}: broker {1} is now the leader'),
    eventNoLeader: l10n.t('{0}: no leader'),
    eventIsrShrinks: l10n.t('{0}: broker {1} left the ISR'),
    eventIsrGrows: l10n.t('{0}: broker {1} rejoined the ISR'),
    partitionsAndMore: l10n.t('{0} and {1} more'),
    eventTopicCreated: l10n.t('{0} created'),
    eventTopicCreatedBy: l10n.t('{0} created by client {1}'),
    eventTopicAgain: l10n.t('{0} created again'),
    eventTopicAgainBy: l10n.t('{0} created again by client {1}'),
    eventTopicDeleted: l10n.t('{0} deleted'),
    eventHealthy: l10n.t('All partitions accept writes again'),
    eventRebalance: l10n.t('{0}: rebalance started, generation {1} ends'),
    eventGeneration: l10n.t('{0}: generation {1} started, members: {2}'),
    generationAssignor: l10n.t('assignor {0}'),
    eventStable: l10n.t('{0}: partitions assigned for generation {1}'),
    eventGroupRemoved: l10n.t('{0}: group deleted'),
    whyJoined: l10n.t('{0} joined'),
    whyLeft: l10n.t('{0} left'),
    whySessionTimeout: l10n.t('{0} sent no heartbeat within its session timeout'),
    whySyncTimeout: l10n.t('{0} did not request its assignment in time (SyncGroup)'),
    whyMetadata: l10n.t('{0} changed its subscription'),
    whyLeader: l10n.t('group leader {0} requested a new assignment'),
    whyReplaced: l10n.t('static member {0} was replaced'),
    whyNotStored: l10n.t('the assignment could not be stored'),
    whyTopics: l10n.t('topics or partitions were added or removed'),
    whyRevocation: l10n.t('{0} did not release its partitions in time'),
    whyCapacity: l10n.t('the group exceeds its maximum size (group.max.size)'),
  };
}
