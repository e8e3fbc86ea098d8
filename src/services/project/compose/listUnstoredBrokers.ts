/** Finds the brokers whose data is outside a volume. Compose deletes such data with the container. */
import { listAnonymousVolumes } from './composeOverride.ts';
import type { ClassifiedService } from './serviceRoles.ts';

/** These images store their data in `/tmp` by default, although they declare a volume elsewhere. */
const temporaryImages = /apache\/kafka|confluent-local/;
/** Recognizes the volume for the data, if the project does not configure the data's folder. */
const dataFolders = /^\/(?:kafka|bitnami(?:\/kafka)?|var\/lib\/(?:kafka|redpanda))\/?$|\/data\/?$/;

export function listUnstoredBrokers(brokers: readonly ClassifiedService[]): readonly string[] {
  return brokers.filter((broker) => !hasDataVolume(broker)).map(({ name }) => name);
}

function hasDataVolume(broker: ClassifiedService): boolean {
  const { configs, image = '', volumes } = broker;
  const targets = [...volumes.map(({ target }) => target), ...listAnonymousVolumes(broker)];
  const isInVolume = (folder: string): boolean =>
    targets.some((target) => `${folder.trim()}/`.startsWith(target.replace(/\/?$/, '/')));
  const configured = configs.get('log.dirs') ?? configs.get('log.dir');
  if (configured !== undefined) return configured.split(',').every(isInVolume);
  if (temporaryImages.test(image)) return ['/tmp/kafka-logs', '/tmp/kraft-combined-logs'].some(isInVolume);
  return targets.some((target) => dataFolders.test(target));
}
