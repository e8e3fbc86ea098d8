/**
 * Broker registration, heartbeats, fencing and controlled shutdown, and the partition changes that they cause
 * (Kafka's ClusterControlManager and ReplicationControlManager).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { brokerHeartbeatApi } from '../../../formats/protocol/messages/brokerHeartbeat.ts';
import type { brokerRegistrationApi } from '../../../formats/protocol/messages/brokerRegistration.ts';
import type { unregisterBrokerApi } from '../../../formats/protocol/messages/unregisterBroker.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { ControllerResult, ControllerState } from './controller.ts';
import { electionRules } from './elections.ts';
import type { PartitionRegistration } from './metadataImage.ts';
import type { MetadataRecord } from './metadataRecord.ts';
import { changePartition, noLeader } from './partitionChange.ts';

type RegistrationResponse = Encodable<typeof brokerRegistrationApi.response>;
type HeartbeatResponse = Encodable<typeof brokerHeartbeatApi.response>;

/** The value for an unchanged field in a BrokerRegistrationChangeRecord. */
const unchanged = 0;

/** Registers a starting broker. It stays fenced until it has caught up with the metadata log. */
export function registerBroker(
  state: ControllerState,
  request: Decoded<typeof brokerRegistrationApi.request>,
): ControllerResult<RegistrationResponse> {
  const { image, sessions } = state;
  const existing = image.brokers.get(request.brokerId);
  const isNewIncarnation = existing !== undefined && existing.incarnationId !== request.incarnationId;
  // A broker reports its previous epoch only after a clean shutdown. Without that epoch, the broker may have
  // lost data (KIP-966). Unlike Kafka, accept a clean restart without waiting for the old session to expire.
  // Kafka's brokers are fenced before they exit. Eddy's brokers can all exit at the same time, without being
  // fenced.
  const wasCleanShutdown = request.previousBrokerEpoch === existing?.epoch;
  if (
    isNewIncarnation &&
    !wasCleanShutdown &&
    !existing.fenced &&
    sessions.isAlive(request.brokerId, state.activeMs())
  ) {
    const errorCode = errorCodes.DUPLICATE_BROKER_REGISTRATION;
    return { records: [], response: { throttleTimeMs: 0, errorCode, brokerEpoch: -1 } };
  }
  sessions.touch(request.brokerId, state.activeMs());
  if (existing !== undefined && !isNewIncarnation) {
    return {
      records: [],
      response: { throttleTimeMs: 0, errorCode: errorCodes.NONE, brokerEpoch: existing.epoch },
    };
  }
  const partitionRecords = partitionChanges(
    state,
    request.brokerId,
    wasCleanShutdown ? 'fenced' : 'uncleanShutdown',
  );
  const brokerEpoch = state.nextOffset + partitionRecords.length;
  const record: MetadataRecord = {
    type: 'RegisterBroker',
    value: {
      brokerId: request.brokerId,
      isMigratingZkBroker: false,
      incarnationId: request.incarnationId,
      brokerEpoch,
      endPoints: request.listeners,
      features: request.features,
      rack: request.rack,
      fenced: true,
      inControlledShutdown: false,
      logDirs: request.logDirs,
      cordonedLogDirs: null,
    },
  };
  return {
    records: [...partitionRecords, record],
    response: { throttleTimeMs: 0, errorCode: errorCodes.NONE, brokerEpoch },
  };
}

/**
 * Renews a broker's session. Unfences the broker once it has caught up, or advances its controlled shutdown.
 */
export function processBrokerHeartbeat(
  state: ControllerState,
  request: Decoded<typeof brokerHeartbeatApi.request>,
): ControllerResult<HeartbeatResponse> {
  const { image, sessions } = state;
  const broker = image.brokers.get(request.brokerId);
  if (broker === undefined || broker.epoch !== request.brokerEpoch) {
    const errorCode =
      broker === undefined ? errorCodes.BROKER_ID_NOT_REGISTERED : errorCodes.STALE_BROKER_EPOCH;
    return {
      records: [],
      response: { throttleTimeMs: 0, errorCode, isCaughtUp: false, isFenced: true, shouldShutDown: false },
    };
  }
  sessions.touch(broker.id, state.activeMs());
  const isCaughtUp = request.currentMetadataOffset >= broker.epoch;
  const buildResult = (
    records: readonly MetadataRecord[],
    isFenced: boolean,
    shouldShutDown: boolean,
  ): ControllerResult<HeartbeatResponse> => ({
    records,
    response: { throttleTimeMs: 0, errorCode: errorCodes.NONE, isCaughtUp, isFenced, shouldShutDown },
  });
  if (request.wantShutDown) return controlledShutdown(state, broker.id, buildResult);
  if (broker.fenced && isCaughtUp && !request.wantFence) {
    const unfence = registrationChange(broker.id, broker.epoch, { fenced: -1 });
    return buildResult([unfence, ...partitionChanges(state, broker.id, 'unfenced')], false, false);
  }
  return buildResult([], broker.fenced, false);
}

/** Returns the records that fence a broker and remove it from all leaderships and ISRs. */
export function fenceBroker(state: ControllerState, brokerId: number): MetadataRecord[] {
  const broker = state.image.brokers.get(brokerId);
  if (broker === undefined || broker.fenced) return [];
  return [
    registrationChange(brokerId, broker.epoch, { fenced: 1 }),
    ...partitionChanges(state, brokerId, 'fenced'),
  ];
}

/** Removes a broker's registration. Its replicas stay assigned to it. */
export function unregisterBroker(
  state: ControllerState,
  { brokerId }: Decoded<typeof unregisterBrokerApi.request>,
): ControllerResult<Encodable<typeof unregisterBrokerApi.response>> {
  const broker = state.image.brokers.get(brokerId);
  if (broker === undefined) {
    const errorMessage = `Broker ID ${brokerId} is not currently registered`;
    return { records: [], response: { errorCode: errorCodes.BROKER_ID_NOT_REGISTERED, errorMessage } };
  }
  state.sessions.remove(brokerId);
  const unregisterRecord: MetadataRecord = {
    type: 'UnregisterBroker',
    value: { brokerId, brokerEpoch: broker.epoch },
  };
  const records = [...partitionChanges(state, brokerId, 'fenced'), unregisterRecord];
  return { records, response: { errorCode: errorCodes.NONE, errorMessage: null } };
}

/**
 * Moves the broker's leaderships first so that producers are not interrupted. The next heartbeat fences the
 * broker and lets it stop.
 */
function controlledShutdown(
  state: ControllerState,
  brokerId: number,
  buildResult: (
    records: readonly MetadataRecord[],
    isFenced: boolean,
    shouldShutDown: boolean,
  ) => ControllerResult<HeartbeatResponse>,
): ControllerResult<HeartbeatResponse> {
  const broker = state.image.brokers.get(brokerId);
  if (broker === undefined || broker.fenced) return buildResult([], true, true);
  if (!broker.inControlledShutdown) {
    const shutdownRecord = registrationChange(brokerId, broker.epoch, { inControlledShutdown: 1 });
    return buildResult([shutdownRecord, ...partitionChanges(state, brokerId, 'fenced')], false, false);
  }
  return buildResult(fenceBroker(state, brokerId), true, true);
}

function registrationChange(
  brokerId: number,
  brokerEpoch: number,
  change: { readonly fenced?: number; readonly inControlledShutdown?: number },
): MetadataRecord {
  return {
    type: 'BrokerRegistrationChange',
    value: {
      brokerId,
      brokerEpoch,
      fenced: change.fenced ?? unchanged,
      inControlledShutdown: change.inControlledShutdown ?? unchanged,
      logDirs: [],
      cordonedLogDirs: null,
    },
  };
}

/**
 * Returns the partition changes for a broker that is fenced, restarts after an unclean shutdown, or is
 * unfenced.
 */
function partitionChanges(
  state: ControllerState,
  brokerId: number,
  event: 'fenced' | 'uncleanShutdown' | 'unfenced',
): MetadataRecord[] {
  const mayLead = (id: number): boolean => (id === brokerId ? event === 'unfenced' : state.image.mayLead(id));
  const withoutBroker = (replicas: readonly number[]): readonly number[] =>
    replicas.filter((id) => id !== brokerId);
  const records: MetadataRecord[] = [];
  for (const topic of state.image.topicsById.values()) {
    const rules = electionRules(state, topic, mayLead);
    topic.partitions.forEach((partition, partitionId) => {
      if (!isAffected(partition, brokerId, event)) return;
      const isr = event === 'unfenced' ? partition.isr : withoutBroker(partition.isr);
      const target = event === 'uncleanShutdown' ? { isr, uncleanShutdown: brokerId } : { isr };
      const change = changePartition({ topicId: topic.id, partitionId }, partition, rules, target);
      if (change !== undefined) records.push({ type: 'PartitionChange', value: change });
    });
  }
  return records;
}

function isAffected(
  { isr, elr, leader, replicas }: PartitionRegistration,
  brokerId: number,
  event: 'fenced' | 'uncleanShutdown' | 'unfenced',
): boolean {
  switch (event) {
    case 'fenced':
      return isr.includes(brokerId);
    case 'uncleanShutdown':
      return isr.includes(brokerId) || elr.includes(brokerId);
    case 'unfenced':
      return leader === noLeader && replicas.includes(brokerId);
  }
}
