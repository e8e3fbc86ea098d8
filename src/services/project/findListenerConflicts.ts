/** Finds the listeners of a cluster file whose values are valid alone, but contradict other values. */

import type { LocalizableText } from '../../base/localizer.ts';
import { getMember, type JsonNode } from '../../formats/schema/exactJson.ts';
import { type JsonProblem, problemAt } from '../../formats/schema/jsonRules.ts';
import { brokerPort } from './brokerPort.ts';
import type { ClusterFile, ClusterFileContainerListener, ClusterFileListener } from './clusterFile.ts';
import { assignContainerPorts } from './containerAccess.ts';
import { containerListenerPath, describeHostPorts, type KeyPath } from './listHostPorts.ts';
import { defaultBrokerCount, maxPort } from './mergeServerOptions.ts';

interface Conflict {
  readonly path: KeyPath;
  readonly message: LocalizableText;
}

/** A port or an address that only one broker or registry can have. */
interface AddressClaim {
  readonly host?: string;
  readonly port: number;
  readonly path: KeyPath;
}

export function findListenerConflicts(file: ClusterFile, root: JsonNode): readonly JsonProblem[] {
  const valueConflicts = [...findWrongLengths(file), ...findSaslWithoutUsers(file)];
  const conflicts = valueConflicts.length > 0 ? valueConflicts : findAddressConflicts(file, root);
  // Overlapping ranges conflict once per broker.
  const byKey = new Map(conflicts.toReversed().map((conflict) => [formatPath(conflict.path), conflict]));
  return [...byKey.values()]
    .reverse()
    .flatMap(({ path, message }) => problemAt(findNode(root, path), message));
}

function listListeners({ listeners = [], containers }: ClusterFile) {
  const containerListeners = containers === undefined ? [] : [containers, ...(containers.listeners ?? [])];
  return new Map<KeyPath, Partial<ClusterFileListener & ClusterFileContainerListener>>([
    ...listeners.map((listener, index) => [['listeners', index], listener] as const),
    ...containerListeners.map((listener, position) => [containerListenerPath(position), listener] as const),
  ]);
}

function findWrongLengths(file: ClusterFile): Conflict[] {
  const { brokers = defaultBrokerCount } = file;
  return [...listListeners(file)].flatMap(([parent, listener]) =>
    (['host', 'port', 'advertisedPort'] as const).flatMap((key): Conflict[] => {
      const value = listener[key];
      if (!Array.isArray(value) || value.length === brokers) return [];
      const path = [...parent, key];
      const message: LocalizableText = (l10n) =>
        l10n.t('"{0}" needs one entry per broker, and "brokers" is {1}.', formatPath(path), brokers);
      return [{ path, message }];
    }),
  );
}

/** Such a listener would accept clients without a login. */
function findSaslWithoutUsers(file: ClusterFile): Conflict[] {
  if (Object.keys(file.users ?? {}).length > 0) return [];
  return [[[], file] as const, ...listListeners(file)]
    .filter(([, { sasl }]) => sasl === true)
    .map(([parent]) => ({
      path: [...parent, 'sasl'],
      message: (l10n) => l10n.t('SASL needs users. Add "users", or remove "sasl": true.'),
    }));
}

function findAddressConflicts(file: ClusterFile, root: JsonNode): Conflict[] {
  const { brokers = defaultBrokerCount, listeners = [] } = file;
  const containers = assignContainerPorts(file);
  const containerAddresses = [
    ...containers.schemaRegistry.map((address) => ({ ...address, path: ['containers', 'schemaRegistry'] })),
    ...containers.listeners.flatMap((addresses, position) =>
      addresses.map((address) => ({ ...address, path: containerListenerPath(position) })),
    ),
  ];
  const advertisedPorts = listeners.map(({ advertisedPort }, position) => {
    if (advertisedPort === undefined) return [];
    const path = ['listeners', position, 'advertisedPort'];
    return Array.from({ length: brokers }, (_, index) => ({ port: brokerPort(advertisedPort, index), path }));
  });
  // Options can replace `port`, `brokers` and the registry's port, and test runs ignore `containers`. A
  // conflict among those values therefore does not make the file unusable.
  const isFixed = ({ path }: AddressClaim): boolean => {
    if (path.includes('listeners')) return true;
    const node = findNode(root, path);
    if (path.includes('loopbackPort')) return node.type === 'number';
    return ['host', 'port'].some((key) => node !== root && getMember(node, key)?.type === 'array');
  };
  return [describeHostPorts(file), containerAddresses, ...advertisedPorts].flatMap((claims) =>
    checkClaims(claims, isFixed),
  );
}

function checkClaims(claims: readonly AddressClaim[], isFixed: (claim: AddressClaim) => boolean): Conflict[] {
  const owners = new Map<string, AddressClaim>();
  return claims.flatMap((claim): Conflict[] => {
    const { host, port, path } = claim;
    const name = formatPath(path);
    if (port > maxPort && isFixed(claim)) {
      const message: LocalizableText = (l10n) =>
        l10n.t('"{0}" gives a broker the port {1}, which does not exist. Lower it.', name, String(port));
      return [{ path, message }];
    }
    const address = host === undefined ? String(port) : `${host.toLowerCase()}:${port}`;
    const owner = owners.get(address);
    owners.set(address, claim);
    if (owner === undefined || !(isFixed(claim) || isFixed(owner))) return [];
    const ownerName = formatPath(owner.path);
    const message: LocalizableText = (l10n) =>
      ownerName === name
        ? l10n.t('"{0}" uses {1} twice. Change one entry.', name, address)
        : l10n.t(
            '"{0}" and "{1}" both use {2}. Change one of them. A listener uses one port per broker.',
            ownerName,
            name,
            address,
          );
    return [{ path: isFixed(claim) ? path : owner.path, message }];
  });
}

/** Returns the value at the path, or its closest parent if the file omits it. */
function findNode(root: JsonNode, path: KeyPath): JsonNode {
  let node = root;
  for (const key of path) {
    const child = node.type === 'array' ? node.items[Number(key)] : getMember(node, String(key));
    if (child === undefined) break;
    node = child;
  }
  return node;
}

function formatPath(path: KeyPath): string {
  return path
    .map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`))
    .join('')
    .slice(1);
}
