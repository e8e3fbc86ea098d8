/**
 * The open connections to a cluster, and what it looked like a moment ago. Everything the client does builds
 * on this; it must not know what it is asked for.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrokerAddress } from './connection/brokerConnection.ts';
import { ControllerWatch } from './connection/controllerWatch.ts';
import { describeEveryTopic } from './connection/everyTopic.ts';
import { MajorityWatch } from './connection/majorityWatch.ts';
import { Wire } from './connection/wire.ts';
import { KafkaError, toKafkaError } from './errors.ts';
import type { ClusterInfo, ClusterProfile } from './model.ts';
import { RecordSender } from './produce/recordSender.ts';

/** Milliseconds. A view that asks several things in a row gets them about one moment. */
const clusterAge = 500;
const settleTimeout = 5_000;

export class OpenCluster {
  readonly wire: Wire;
  /** For questions to the quorum: they wait while there is none, and so does what follows them on their connection. */
  readonly quorumWire: Wire;
  readonly sender: RecordSender;
  readonly #produceWire: Wire;
  readonly #controller: ControllerWatch;
  #recent: { readonly at: number; readonly cluster: ClusterInfo } | undefined;

  /** Connects nowhere yet. @param hasMajority when somebody knows better than what the cluster tells */
  constructor(profile: ClusterProfile, clientId: string, hasMajority?: () => boolean) {
    this.wire = new Wire(profile, { clientId });
    this.#produceWire = new Wire(profile, { clientId, requestTimeout: 20_000 });
    this.quorumWire = new Wire(profile, { clientId });
    const majority = new MajorityWatch(this.wire, this.quorumWire);
    this.sender = new RecordSender(this.#produceWire, hasMajority ?? (() => majority.look()));
    this.#controller = new ControllerWatch(this.quorumWire, profile.bootstrapServers);
  }

  async metadata(): Promise<ClusterInfo> {
    const known = await this.#controller.leader(this.wire.brokers);
    const leader = known === 'refused' ? undefined : known;
    // Nobody knows sooner what has changed; a broker that is cut off from the others would never know.
    const address = this.#recent?.cluster.brokers.find(({ id }) => id === leader);
    this.wire.preferred = address;
    this.#produceWire.preferred = address;
    const described = await describeEveryTopic(this.wire).catch((error: unknown) => {
      // It has died since: the others know what becomes of the cluster.
      if (this.#recent === undefined || toKafkaError(error).name !== 'NETWORK') throw error;
      this.wire.preferred = undefined;
      return describeEveryTopic(this.wire);
    });
    const brokers = described.brokers.map((broker) =>
      this.wire.isUnreachable(broker) ? { ...broker, unreachable: true } : broker,
    );
    const controller = known === undefined ? { hasQuorum: false as const } : controllerAs(known);
    const silence = this.#controller.isSilent ? { controllerId: -1, isQuorumSilent: true } : {};
    const cluster = { ...described, brokers, ...controller, ...silence };
    this.#recent = { at: Date.now(), cluster };
    return cluster;
  }

  /** The cluster as it was at most a moment ago. */
  async recent(): Promise<ClusterInfo> {
    const recent = this.#recent;
    return recent !== undefined && Date.now() - recent.at < clusterAge
      ? recent.cluster
      : await this.metadata();
  }

  /**
   * Topics are the controller's; when it moved, the next Metadata says where to.
   * @param send is told whether it has been sent before and only its answer may have been lost
   * @param isQuestion it changes nothing: who was the controller last may be asked
   */
  async atController<Answer>(
    send: (controller: BrokerAddress, mayBeDone: boolean) => Promise<Answer>,
    isQuestion = false,
  ): Promise<Answer> {
    let mayBeDone = false;
    for (let attempt = 0; ; attempt++) {
      const known = isQuestion && attempt === 0 ? this.#recent?.cluster : undefined;
      const cluster = known ?? (await this.metadata());
      const controller =
        cluster.brokers.find((broker) => broker.id === cluster.controllerId) ?? cluster.brokers[0];
      try {
        return await send(controller ?? { host: '', port: 0 }, mayBeDone);
      } catch (error) {
        const moved =
          error instanceof KafkaError && (error.name === 'NOT_CONTROLLER' || error.name === 'NETWORK');
        if (!moved || attempt >= 4) {
          throw error;
        }
        mayBeDone ||= error.name === 'NETWORK';
        await sleep(300);
      }
    }
  }

  /**
   * A change reaches the brokers one by one; waits until the one we ask has it, but not for ever. It is made, even if nobody
   * answers now.
   */
  async settled(done: (cluster: ClusterInfo) => boolean): Promise<void> {
    const deadline = Date.now() + settleTimeout;
    while (Date.now() < deadline) {
      const cluster = await this.metadata().catch(() => undefined);
      if (cluster !== undefined && done(cluster)) return;
      await sleep(50);
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.wire, this.#produceWire, this.quorumWire].map((wire) => wire.close()));
  }
}

/** Without ZooKeeper, Metadata names any broker: that is worse than none. */
function controllerAs(known: number | 'refused'): Pick<ClusterInfo, 'controllerId' | 'controllerRefused'> {
  return known === 'refused' ? { controllerId: -1, controllerRefused: true } : { controllerId: known };
}
