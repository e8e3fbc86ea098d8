/**
 * The connection of `eddy ui`, which all tabs share. It is read-only unless the cluster is a local Eddy
 * cluster or the user has allowed writes. A local address is probed continuously, and the connection is
 * replaced whenever its cluster stops, starts or turns out to be another one.
 */

import { isDeepStrictEqual } from 'node:util';
import { Emitter } from '../../base/async/emitter.ts';
import { Poller } from '../../base/async/poller.ts';
import { isLoopbackHost } from '../../client/auth/tokenEndpoint.ts';
import type { ClusterProfile } from '../../client/model.ts';
import { AttachedControl } from '../../services/clusters/embedded/attachedControl.ts';
import type { ClusterControl } from '../../services/clusters/embedded/clusterControl.ts';
import { createFolderGuard } from '../../services/clusters/folderGuard.ts';
import type { WatchedCluster } from '../../services/clusters/live/liveCluster.ts';
import { type OpenConnection, openConnection } from '../../services/clusters/openConnection.ts';
import type { ClusterChoices } from '../../views/dashboard/dashboardProtocol.ts';
import { describeApplyCommand } from '../common/clusterCommand.ts';
import type { ClusterSelection } from '../common/resolveCluster.ts';
import type { InProcessControl } from '../launch/clusterRecorder.ts';
import { type ClusterIdentity, ClusterProbe, type ProbeResult } from './connectProbe.ts';

export interface ConnectOptions {
  readonly profile: ClusterProfile;
  readonly allowsWrites: boolean;
  /** The absolute path of the folder with the code. */
  readonly folder: string;
  /** The options that have selected the cluster, for the commands that an error names. */
  readonly selection?: ClusterSelection;
  /** True for `broker --no-file`. Publishing then does not require what the cluster file declares. */
  readonly ignoresClusterFile?: boolean;
  /**
   * Set if the cluster runs in this process. It is not probed, and stays connected while all brokers are
   * down.
   */
  readonly inProcess?: InProcessControl | undefined;
}

interface ActiveConnection {
  readonly identity: ClusterIdentity;
  readonly connection: OpenConnection;
  readonly control: AttachedControl | undefined;
}

const unidentified: ClusterIdentity = { clusterId: undefined, isLocalEddy: false, registryUrl: undefined };
const advice = 'To allow changes, restart eddy ui with --allow-writes.';
/** A cluster that is not Eddy may be a shared one behind a tunnel. */
const otherProbeIntervalMs = 5_000;
const probeIntervalMs = 1_000;

export class ConnectedCluster implements WatchedCluster {
  readonly #options: ConnectOptions;
  readonly #name: string;
  readonly #probe: ClusterProbe;
  readonly #poller = new Poller(
    () => this.#poll(),
    () => (this.remote === undefined ? probeIntervalMs : otherProbeIntervalMs),
  );
  readonly #changed = new Emitter();
  readonly #statusChanged = new Emitter();
  #active: ActiveConnection | undefined;
  #isClosed = false;
  #isProbed = false;

  readonly onDidChange = this.#changed.event;
  readonly onDidChangeStatus = this.#statusChanged.event;

  constructor(options: ConnectOptions) {
    this.#options = options;
    this.#name = options.profile.bootstrapServers[0] ?? '';
    this.#probe = new ClusterProbe(options.profile);
    if (options.inProcess !== undefined) {
      options.inProcess.onDidChange(() => this.#statusChanged.fire());
      this.#active = this.#connect({ ...unidentified, isLocalEddy: true });
    } else if (this.#probe.isLoopback) this.#poller.setActive(true);
    else this.#active = this.#connect(unidentified);
  }

  /** Undefined while the cluster's ports are closed. */
  get current(): OpenConnection | undefined {
    return this.#active?.connection;
  }

  /** True until the first probe has ended. */
  get isConnecting(): boolean {
    return this.#active === undefined && !this.#isProbed;
  }

  /** Set while the connection leads to a cluster that is not a local Eddy cluster. */
  get remote(): object | undefined {
    return this.#active?.identity.isLocalEddy === false ? this.#active : undefined;
  }

  get control(): ClusterControl | undefined {
    const control = this.#options.inProcess ?? this.#active?.control;
    return control?.nodes.length ? control : undefined;
  }

  get choices(): ClusterChoices {
    const id = this.#getId(this.remote === undefined);
    const readOnly = this.current?.service.profile.readOnly === true;
    return { selected: id, all: [{ id, name: this.#name, readOnly }] };
  }

  /** Probes a local address immediately. Never rejects. */
  async refresh(): Promise<void> {
    if (this.#probe.isLoopback && this.#options.inProcess === undefined) await this.#poller.pollNow();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#poller.dispose();
    await Promise.all([this.#probe.close(), this.#replace(undefined)]);
  }

  async #poll(): Promise<boolean> {
    const result = await this.#probe.probe();
    this.#isProbed = true;
    if (this.#isClosed) return true;
    const identity = this.#toIdentity(result);
    if (!isDeepStrictEqual(identity, this.#active?.identity)) void this.#replace(identity);
    return result !== 'unknown';
  }

  /**
   * An inconclusive probe changes nothing, so that a fault can still be cleared. Without an earlier result, a
   * read-only connection is opened, whose errors the views show.
   */
  #toIdentity(result: ProbeResult): ClusterIdentity | undefined {
    if (result === 'stopped') return undefined;
    if (result === 'unknown') return this.#active?.identity ?? unidentified;
    return result;
  }

  async #replace(identity: ClusterIdentity | undefined): Promise<void> {
    const previous = this.#active;
    previous?.control?.dispose();
    this.#active = identity && this.#connect(identity);
    this.#changed.fire();
    await previous?.connection.service.close();
  }

  #connect(identity: ClusterIdentity): ActiveConnection {
    const { profile, allowsWrites, folder, ignoresClusterFile, inProcess } = this.#options;
    const { isLocalEddy, registryUrl } = identity;
    const ownRegistry = registryUrl === undefined ? undefined : { url: registryUrl };
    const schemaRegistry = profile.schemaRegistry ?? ownRegistry;
    const isRegistryWritable = allowsWrites || isSameLocalPort(schemaRegistry?.url, registryUrl);
    const reason =
      profile.readOnlyReason ??
      `${this.#name} is read-only, because it is not known to be a local Eddy cluster. ${advice}`;
    const registryReason = `The schema registry is read-only, because it does not belong to the local Eddy cluster. ${advice}`;
    const projectGuard = createFolderGuard({
      folder,
      getCluster: () => connection,
      describeApply: (l10n) =>
        describeApplyCommand(this.#options.selection ?? { 'bootstrap-servers': this.#name }, l10n),
    });
    const connection: OpenConnection = openConnection(
      {
        ...profile,
        ...(schemaRegistry && { schemaRegistry }),
        id: this.#getId(isLocalEddy),
        name: this.#name,
        isRemote: !isLocalEddy,
        readOnly: profile.readOnly === true || (!isLocalEddy && !allowsWrites),
        requiresEddy: isLocalEddy && !allowsWrites,
        projectGuard: ignoresClusterFile ? undefined : projectGuard,
      },
      {
        reasons: { write: reason, join: reason },
        registryReadOnlyReason: isRegistryWritable ? undefined : registryReason,
      },
    );
    if (inProcess !== undefined) return { identity, connection, control: undefined };
    const control = new AttachedControl(connection.service, {
      onChange: () => this.#statusChanged.fire(),
      // The views already show why the cluster does not respond.
      onError: () => {},
    });
    return { identity, connection, control };
  }

  #getId(isLocalEddy: boolean): string {
    return isLocalEddy ? 'embedded' : this.#options.profile.bootstrapServers.join(',');
  }
}

function isSameLocalPort(url: string | undefined, ownUrl: string | undefined): boolean {
  if (url === undefined || ownUrl === undefined || !URL.canParse(url)) return false;
  const { hostname, port } = new URL(url);
  return url === ownUrl || (isLoopbackHost(hostname) && port === new URL(ownUrl).port);
}
