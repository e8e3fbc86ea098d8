/** Lists the ports on which a service is configured to listen, in any profile. */
import { isComposePath } from '../../../base/files/projectPaths.ts';
import { getValue } from '../model/fact.ts';
import type { ServiceSettings } from './serviceSettings.ts';

const serverPortKey =
  /^(?:%[^.]+\.)?(?:(?:(?:management|micronaut|(?:spring\.)?(?:grpc|rsocket))\.)?server|(?:quarkus\.)?(?:http|management|grpc(?:\.server)?))\.port$/i;
/** The variables for Kafka's own ports do not count, because Eddy replaces those servers. */
const portVariable = /^(?!.*(?:REGISTRY|KAFKA|BROKER|CONTROLLER|BOOTSTRAP|REDPANDA))(?:\w+_)?PORT$/;

export function listPorts(service: ServiceSettings): readonly number[] {
  const ports = new Set<number>();
  for (const settings of [service, ...service.variants])
    for (const { key, text = '', source } of settings.list()) {
      // The variables in a Compose file set ports inside the container.
      if (isComposePath(source.path)) continue;
      if (!serverPortKey.test(key) && !portVariable.test(key)) continue;
      const value = Number(/^:?(\d+)$/.exec(getValue(settings.expand(text, source)) ?? '')?.[1]);
      if (value > 0 && value < 65_536) ports.add(value);
    }
  return [...ports];
}
