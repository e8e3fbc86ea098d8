/**
 * Manages a broker's registration with the controller, like Kafka's BrokerLifecycleManager. It registers at
 * startup, sends heartbeats, and requests a controlled shutdown.
 */
import { errorCodes } from '../../formats/protocol/errors.ts';
import { brokerHeartbeatApi } from '../../formats/protocol/messages/brokerHeartbeat.ts';
import { brokerRegistrationApi } from '../../formats/protocol/messages/brokerRegistration.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { ControllerChannel } from './controllerChannel.ts';
import type { Timer, Timers } from './timers.ts';

export interface BrokerLifecycleOptions {
  readonly registration: Decoded<typeof brokerRegistrationApi.request>;
  readonly controllerChannel: ControllerChannel;
  readonly timers: Timers;
  /** `broker.heartbeat.interval.ms` */
  readonly heartbeatIntervalMs: number;
  /** Returns the offset of the last metadata record that this broker has replayed. */
  metadataOffset(): number;
}

const retryBackoffMs = 50;
/**
 * The maximum duration of a controlled shutdown. Kafka waits five minutes, which is too long for a user who
 * has just pressed Stop.
 */
const controlledShutdownTimeoutMs = 10_000;
/**
 * These errors mean that the broker must register again, because the controller has replaced or lost its
 * registration.
 */
const notRegisteredErrors: ReadonlySet<number> = new Set([
  errorCodes.STALE_BROKER_EPOCH,
  errorCodes.BROKER_ID_NOT_REGISTERED,
]);

export class BrokerLifecycle {
  readonly #options: BrokerLifecycleOptions;
  #brokerEpoch = -1;
  #timer: Timer | undefined;
  /** The request that waits for its backoff, while the broker is unregistered or fenced. */
  #pendingRetry: (() => void) | undefined;
  #onShutdown: (() => void) | undefined;
  #isShutDown = false;

  constructor(options: BrokerLifecycleOptions) {
    this.#options = options;
  }

  /** A new ID for each start of the node. */
  get incarnationId(): string {
    return this.#options.registration.incarnationId;
  }

  /** -1 until the controller has accepted the registration. */
  get brokerEpoch(): number {
    return this.#brokerEpoch;
  }

  start(): void {
    this.#register();
  }

  /**
   * Ends the backoff of a broker that is unregistered or fenced. Call it when the controller or the metadata
   * changes, because the broker is waiting for one of them.
   */
  retryNow(): void {
    if (this.#pendingRetry !== undefined) this.#scheduleNext(0, this.#pendingRetry);
  }

  /**
   * Requests that the controller move this broker's leaderships, and calls `done` when the broker can stop.
   * Also calls `done` after a timeout, for example when too few nodes are left for a quorum.
   */
  beginControlledShutdown(done: () => void): void {
    const { timers } = this.#options;
    this.#onShutdown = done;
    this.#pendingRetry = undefined;
    this.#timer?.cancel();
    timers.schedule(timers.now + controlledShutdownTimeoutMs, () => this.#finishShutdown());
    if (this.#brokerEpoch === -1) this.#finishShutdown();
    else this.#sendHeartbeat();
  }

  #finishShutdown(): void {
    if (this.#isShutDown) return;
    this.#isShutDown = true;
    this.#timer?.cancel();
    this.#onShutdown?.();
  }

  #register(): void {
    const { controllerChannel, registration } = this.#options;
    controllerChannel.send(
      brokerRegistrationApi,
      brokerRegistrationApi.maxVersion,
      registration,
      (response) => {
        if (response !== undefined && response.errorCode === errorCodes.NONE) {
          this.#brokerEpoch = response.brokerEpoch ?? -1;
          this.#sendHeartbeat();
        } else {
          this.#scheduleRetry(() => this.#register());
        }
      },
    );
  }

  #sendHeartbeat(): void {
    if (this.#isShutDown) return;
    const { controllerChannel, registration, heartbeatIntervalMs } = this.#options;
    const isShuttingDown = this.#onShutdown !== undefined;
    const body: Decoded<typeof brokerHeartbeatApi.request> = {
      brokerId: registration.brokerId,
      brokerEpoch: this.#brokerEpoch,
      currentMetadataOffset: this.#options.metadataOffset(),
      wantFence: false,
      wantShutDown: isShuttingDown,
      offlineLogDirs: [],
      cordonedLogDirs: null,
    };
    controllerChannel.send(brokerHeartbeatApi, brokerHeartbeatApi.maxVersion, body, (response) => {
      if (response?.shouldShutDown === true) {
        this.#finishShutdown();
        return;
      }
      if (response !== undefined && notRegisteredErrors.has(response.errorCode)) {
        this.#register();
        return;
      }
      const sendNext = (): void => this.#sendHeartbeat();
      const isUnfenced = response?.errorCode === errorCodes.NONE && response.isFenced === false;
      if (isShuttingDown) this.#scheduleNext(retryBackoffMs, sendNext);
      else if (isUnfenced) this.#scheduleNext(heartbeatIntervalMs, sendNext, { isRoutine: true });
      else this.#scheduleRetry(sendNext);
    });
  }

  #scheduleRetry(retry: () => void): void {
    this.#pendingRetry = retry;
    this.#scheduleNext(retryBackoffMs, retry);
  }

  #scheduleNext(delayMs: number, run: () => void, { isRoutine = false } = {}): void {
    const { timers } = this.#options;
    this.#timer?.cancel();
    const onDue = (): void => {
      this.#pendingRetry = undefined;
      run();
    };
    this.#timer = timers.schedule(timers.now + delayMs, onDue, isRoutine);
  }
}
