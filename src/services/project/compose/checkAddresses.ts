/**
 * Checks the result of an import: every address of a replaced service that the project uses must be served.
 * The check does not depend on the purpose of an address, so it also reports kinds that the importer does not
 * know.
 */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterFile } from '../clusterFile.ts';
import { listContainerPorts } from '../containerAccess.ts';
import type { Forwarder } from '../forwarder.ts';
import { listHostPorts } from '../listHostPorts.ts';
import { defaultPort, getRegistryPort } from '../mergeServerOptions.ts';
import { type AddressUse, isLoopback, listHostNames, mentionsPort } from './addressUses.ts';
import { harmless } from './harmless.ts';
import type { ImportNotes } from './projectFolder.ts';
import {
  isControllerListener,
  parseListeners,
  readBrokerListeners,
  readRegistryPorts,
} from './serviceListeners.ts';
import { type ClassifiedService, imageName } from './serviceRoles.ts';
import { unknownText } from './variables.ts';

export interface ImportResult {
  readonly content: ClusterFile;
  readonly forwarders: ReadonlyMap<string, Forwarder>;
  readonly services: readonly ClassifiedService[];
}

type PortKind = 'kafka' | 'registry' | 'controller' | 'jmx' | 'adminApi' | 'httpProxy' | 'unknown';

/** @param uses the uses by the services that Eddy does not replace */
export function checkAddresses(result: ImportResult, uses: readonly AddressUse[], notes: ImportNotes): void {
  const hostPorts = listHostPorts(result.content);
  for (const service of result.services) {
    const forwarder = result.forwarders.get(service.name);
    if (forwarder === undefined) continue;
    const keptPorts = forwarder.publishedPorts ?? [];
    const containerPorts = [
      ...forwarder.ports.map(({ port }) => port),
      ...keptPorts.map(({ target }) => target),
    ];
    const reported = new Set<number>();
    for (const use of uses.filter(({ target }) => target === service.name)) {
      const { route, port } = use;
      if (route === 'network' && containerPorts.includes(port)) continue;
      if (route !== 'network' && keptPorts.some(({ published }) => published === port)) continue;
      if (route === 'loopback' && hostPorts.includes(port)) continue;
      const innerPort =
        route === 'network'
          ? port
          : (service.ports.find(({ published }) => published === port)?.target ?? port);
      reported.add(innerPort);
      if (route === 'gateway' && hostPorts.includes(port))
        reportGateway(use, service, innerPort, result, notes);
      else reportUse(use, classifyPort(service, innerPort), result, notes);
    }
    const dropped = service.ports.filter(
      (port) =>
        !hostPorts.includes(port.published) && !keptPorts.includes(port) && !reported.has(port.target),
    );
    reportDroppedPorts(service, dropped, result, notes);
    if (service.role === 'broker') checkAdvertisedHosts(service, result, uses, notes);
  }
}

function classifyPort(service: ClassifiedService, port: number): PortKind {
  const { configs, environment, role } = service;
  const listeners = (config: string) =>
    parseListeners(configs.get(config)).filter((listener) => listener.port === port);
  if (readRegistryPorts(service).includes(port) || (role === 'registry' && port === 8081)) return 'registry';
  if (role === 'broker' && readBrokerListeners(service).some(({ boundPort }) => boundPort === port))
    return 'kafka';
  if (listeners('listeners').some(({ name }) => isControllerListener(service, name))) return 'controller';
  const isJmx = ([name, value]: [string, string]) =>
    /jmx/i.test(`${name} ${value}`) && value.split(/\D+/).includes(`${port}`);
  if ([...environment].some(isJmx)) return 'jmx';
  if (imageName(service) !== 'redpanda') return 'unknown';
  if (port === 8082 || listeners('pandaproxy.listeners').length > 0) return 'httpProxy';
  const defaults: Record<number, PortKind> = { 8081: 'registry', 9644: 'adminApi', 33145: 'controller' };
  return defaults[port] ?? 'unknown';
}

/** Returns the address that containers should use instead, if there is one. */
function findContainerAddress(kind: PortKind, { content }: ImportResult): string | undefined {
  const ports = listContainerPorts(content);
  const port =
    kind === 'registry' ? ports.find(({ socketName }) => socketName === 'registry.sock') : ports[0];
  return port && `${port.host}:${port.port}`;
}

function describeRemedy(kind: PortKind, address: string | undefined, l10n: Localizer): string {
  if (kind === 'jmx') return l10n.t('Eddy has no JMX metrics, so turn off their collection.');
  if (kind === 'adminApi')
    return l10n.t("Eddy does not have Redpanda's admin API. Use Kafka's admin client.");
  if (kind === 'httpProxy') return l10n.t("Eddy does not have Redpanda's HTTP proxy. Use a Kafka client.");
  if (kind === 'unknown' || address === undefined)
    return l10n.t("Eddy serves only Kafka's protocol and the schema registry. Remove what needs this port.");
  return l10n.t('Change the address to {0}.', address);
}

function reportUse(
  { client, host, port }: AddressUse,
  kind: PortKind,
  result: ImportResult,
  notes: ImportNotes,
): void {
  const address = findContainerAddress(kind, result);
  notes.add((l10n) => {
    const problem = l10n.t('{0}: connections to {1} will fail.', client.name, `${host}:${port}`);
    return `${problem} ${describeRemedy(kind, address, l10n)}`;
  });
}

function reportGateway(
  { client, host, port }: AddressUse,
  service: ClassifiedService,
  innerPort: number,
  result: ImportResult,
  notes: ImportNotes,
): void {
  const address = findContainerAddress(classifyPort(service, innerPort), result);
  notes.add((l10n) => {
    const problem = l10n.t(
      '{0}: connections to {1} will fail on Linux, because Eddy listens only on loopback.',
      client.name,
      `${host}:${port}`,
    );
    if (address !== undefined) return `${problem} ${l10n.t('Change the address to {0}.', address)}`;
    return `${problem} ${l10n.t('Set "network_mode: host", and use {0}.', `localhost:${port}`)}`;
  });
}

/** The importer cannot see the programs on the host, so it assumes that they use each published port. */
function reportDroppedPorts(
  service: ClassifiedService,
  dropped: ClassifiedService['ports'],
  { content }: ImportResult,
  notes: ImportNotes,
): void {
  const groups = new Map<PortKind | 'unused', number[]>();
  for (const { published, target } of dropped.slice(0, 20)) {
    const kind = classifyPort(service, target);
    const isUnused =
      kind === 'controller' || kind === 'jmx' || (kind === 'unknown' && !mayOpenPort(service, target));
    const key = isUnused ? 'unused' : kind;
    groups.set(key, [...(groups.get(key) ?? []), published]);
  }
  const registryPort = getRegistryPort(content);
  for (const [kind, ports] of groups) {
    const problem = (l10n: Localizer) =>
      l10n.t('{0}: no longer published on the host: {1}.', service.name, ports.join(', '));
    const port = kind === 'registry' ? registryPort : (content.port ?? defaultPort);
    const address = port === undefined ? undefined : `localhost:${port}`;
    if (kind === 'unused') notes.add(harmless(problem));
    else notes.add((l10n) => `${problem(l10n)} ${describeRemedy(kind, address, l10n)}`);
  }
}

/** A stock image opens only the ports in its settings. Confluent Server also has a REST API. */
function mayOpenPort(service: ClassifiedService, port: number): boolean {
  const hasUnknownSettings = service.build !== undefined || service.mounts.size > 0;
  return (
    hasUnknownSettings ||
    /^(?:cp-server|confluent-local)$/.test(imageName(service)) ||
    mentionsPort(service, port)
  );
}

/** Reports the advertised host names that lead neither to loopback nor to a container. */
function checkAdvertisedHosts(
  broker: ClassifiedService,
  { content, services }: ImportResult,
  uses: readonly AddressUse[],
  notes: ImportNotes,
): void {
  if (broker.configs.get('advertised.listeners')?.includes(unknownText))
    notes.add((l10n) =>
      l10n.t(
        "{0}: a variable in advertised.listeners has no value. Check the cluster file's addresses.",
        broker.name,
      ),
    );
  const known = [
    '',
    ...listHostNames(broker, services),
    ...listContainerPorts(content).map(({ host }) => host),
  ];
  for (const { host, port } of readBrokerListeners(broker)) {
    if (isLoopback(host) || known.includes(host) || host.includes(unknownText)) continue;
    if (uses.some((use) => use.route === 'gateway' && use.host === host && use.port === port)) continue;
    const onHost = `localhost:${listHostPorts(content).includes(port) ? port : (content.port ?? defaultPort)}`;
    const [inContainers] = listContainerPorts(content);
    notes.add((l10n) =>
      l10n.t(
        '{0}: connections to {1} can fail, because Eddy listens only on loopback. Use {2} on the host, and {3} in containers.',
        broker.name,
        `${host}:${port}`,
        onHost,
        inContainers ? `${inContainers.host}:${inContainers.port}` : 'network_mode: host',
      ),
    );
  }
}
