/** Reads the listeners of a broker or a registry from its settings. */
import { type ClassifiedService, registryListeners } from './serviceRoles.ts';

export interface BrokerListener {
  readonly name: string;
  /** The advertised address. An empty host means the container's own name. */
  readonly host: string;
  readonly port: number;
  /** The port that the broker opens in its container. */
  readonly boundPort: number;
  /** For example `SASL_PLAINTEXT`. */
  readonly protocol: string;
}

export function parseListeners(text = ''): readonly Pick<BrokerListener, 'name' | 'host' | 'port'>[] {
  return text.split(',').flatMap((entry) => {
    const [, name = '', host = '', port] = /^(?:([\w-]+):\/\/)?(.*):(\d{1,5})$/.exec(entry.trim()) ?? [];
    const isValid = Number(port) > 0 && Number(port) < 65_536;
    return isValid ? [{ name: name.toUpperCase(), host, port: Number(port) }] : [];
  });
}

const splitList = (text: string) => text.split(',').map((item) => item.trim().toUpperCase());

export function isControllerListener({ configs }: ClassifiedService, name: string): boolean {
  return splitList(configs.get('controller.listener.names') ?? 'CONTROLLER').includes(name);
}

/** Returns the listeners for clients. There is at least one. */
export function readBrokerListeners(broker: ClassifiedService): readonly BrokerListener[] {
  const { configs } = broker;
  const read = (config: string) =>
    parseListeners(configs.get(config)).filter(({ name }) => !isControllerListener(broker, name));
  const [bound, advertised] = [read('listeners'), read('advertised.listeners')];
  const protocols = splitList(configs.get('listener.security.protocol.map') ?? '').map((entry) =>
    entry.split(':'),
  );
  const defaults = bound.length > 0 ? bound : [{ name: '', port: 9092 }];
  const listeners =
    advertised.length > 0 ? advertised : defaults.map((listener) => ({ ...listener, host: '' }));
  return listeners.map((listener) => ({
    ...listener,
    boundPort: bound.find(({ name }) => name === listener.name)?.port ?? listener.port,
    protocol:
      protocols.find(([name]) => name === listener.name)?.[1] ??
      /^(?:SASL_PLAINTEXT|SASL_SSL|SSL)$/.exec(listener.name)?.[0] ??
      'PLAINTEXT',
  }));
}

/** Returns the ports that a registry service or a broker declares for the registry. */
export function readRegistryPorts({ environment, configs }: ClassifiedService): readonly number[] {
  const setting = environment.get('SCHEMA_REGISTRY_LISTENERS') ?? configs.get(registryListeners);
  return [...new Set(parseListeners(setting).map(({ port }) => port))];
}
