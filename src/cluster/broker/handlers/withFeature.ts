/** Wraps a handler so that it fails with UNSUPPORTED_VERSION while its feature is at level 0. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { Handler } from './handler.ts';

/**
 * Features that Eddy already supported before it began to store feature levels. A cluster that was saved by
 * such an older version has no level for them, so they default to enabled.
 */
const enabledByDefault: ReadonlySet<string> = new Set(['group.version']);

export function withFeature(name: string, inner: Handler): Handler {
  return {
    ...inner,
    handle(broker, request, context, respond) {
      const defaultLevel = enabledByDefault.has(name) ? 1 : 0;
      const isDisabled = (broker.image.featureLevels.get(name) ?? defaultLevel) === 0;
      if (isDisabled) respond(inner.failed(request, errorCodes.UNSUPPORTED_VERSION, context.apiVersion));
      else inner.handle(broker, request, context, respond);
    },
  };
}
