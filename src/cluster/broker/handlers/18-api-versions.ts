/**
 * ApiVersions: lists the supported APIs. The list is generated from the handler table. A request with an
 * unsupported version does not reach this handler: `Connection` responds to it in the version 0 format.
 */

import { errorCodes } from '../../../formats/protocol/errors.ts';
import { apiVersionsApi } from '../../../formats/protocol/messages/apiVersions.ts';
import { controlClientId, eddyControlApi } from '../../../formats/protocol/messages/eddyControl.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { supportedFeatures } from '../controller/features.ts';
import { type Handler, handler } from './handler.ts';

/** The client software names and versions that Kafka accepts (KIP-511). */
const softwareNamePattern = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;

/**
 * @param getHandlers returns the handlers that clients may call. It is a function rather than a list, because
 * the list contains this handler itself.
 */
export function apiVersions(getHandlers: () => Iterable<Handler>): Handler {
  return handler({
    api: apiVersionsApi,
    acls: {},
    handle(broker, request, context, respond) {
      const isValidSoftware =
        context.apiVersion < 3 ||
        isValidNameAndVersion(request.clientSoftwareName, request.clientSoftwareVersion);
      if (!isValidSoftware) {
        respond(failed(request, errorCodes.INVALID_REQUEST));
        return;
      }
      const isWrongNode =
        (request.clusterId !== null && request.clusterId !== broker.clusterId) ||
        (request.nodeId !== -1 && request.nodeId !== broker.nodeId);
      respond({
        errorCode: isWrongNode ? errorCodes.REBOOTSTRAP_REQUIRED : errorCodes.NONE,
        apiKeys: listApiKeys(getHandlers(), context.clientId),
        throttleTimeMs: 0,
        ...describeFeatures(broker, context.apiVersion),
      });
    },
    failed,
  });
}

function failed(_request: unknown, errorCode: number): Encodable<typeof apiVersionsApi.response> {
  return { errorCode, apiKeys: [] };
}

function isValidNameAndVersion(name: string, version: string): boolean {
  return softwareNamePattern.test(name) && softwareNamePattern.test(version);
}

function listApiKeys(
  handlers: Iterable<Handler>,
  clientId: string,
): { apiKey: number; minVersion: number; maxVersion: number }[] {
  return [...handlers]
    .filter(
      ({ api, isUnlisted }) =>
        isUnlisted !== true || (api === eddyControlApi && clientId === controlClientId),
    )
    .map(({ api }) => ({
      apiKey: api.key,
      minVersion: api.advertisedMinVersion,
      maxVersion: api.maxVersion,
    }))
    .sort((a, b) => a.apiKey - b.apiKey);
}

/**
 * Returns the supported features, and the finalized features as of the current metadata offset. Level 0 means
 * disabled.
 */
function describeFeatures({ image }: Broker, apiVersion: number) {
  return {
    // Clients that use version 3 cannot parse a minimum level of 0 (KIP-1022).
    supportedFeatures: [...supportedFeatures]
      .map(([name, [minVersion, maxVersion]]) => ({ name, minVersion, maxVersion }))
      .filter(({ minVersion }) => apiVersion > 3 || minVersion > 0),
    finalizedFeaturesEpoch: image.offset,
    finalizedFeatures: [...image.featureLevels]
      .filter(([, level]) => level > 0)
      .map(([name, level]) => ({ name, maxVersionLevel: level, minVersionLevel: level })),
  };
}
