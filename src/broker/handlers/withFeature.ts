/**
 * Handlers of what a feature of the cluster brings: while it is at level 0, they answer that it is not there.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { Handler } from './handler.ts';

/** There before clusters named their features: one that was stored then is served all the same. */
const enabledByDefault: ReadonlySet<string> = new Set(['group.version']);

export function withFeature(name: string, inner: Handler): Handler {
  return {
    ...inner,
    handle(broker, request, context, respond) {
      const defaultLevel = enabledByDefault.has(name) ? 1 : 0;
      const isOff = (broker.image.featureLevels.get(name) ?? defaultLevel) === 0;
      if (isOff) respond(inner.failed(request, errorCodes.UNSUPPORTED_VERSION, context.apiVersion));
      else inner.handle(broker, request, context, respond);
    },
  };
}
