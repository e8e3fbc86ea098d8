/**
 * ListConfigResources: lists the resources that have configs (KIP-1142). Topics, brokers and broker loggers
 * are always listed. Groups and client metrics subscriptions are listed only if a config is set for them. v0
 * lists only client metrics subscriptions.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { listConfigResourcesApi } from '../../../formats/protocol/messages/listConfigResources.ts';
import {
  brokerResource,
  clientMetricsResource,
  configResourceTypes,
  groupResource,
  loggerResource,
  topicResource,
} from '../controller/metadataImage.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const listConfigResources = handler({
  api: listConfigResourcesApi,
  acls: { request: () => [clusterAcl('describeConfigs')] },
  handle({ image }, request, { apiVersion }, respond) {
    if (request.resourceTypes.some((type) => !configResourceTypes.has(type))) {
      respond({ errorCode: errorCodes.UNSUPPORTED_VERSION, configResources: [] });
      return;
    }
    const isRequested = (type: number): boolean =>
      apiVersion === 0
        ? type === clientMetricsResource
        : request.resourceTypes.length === 0 || request.resourceTypes.includes(type);
    const brokers = [...image.brokers.keys()].filter((id) => image.isActive(id)).map(String);
    const configured = [...image.allConfigs()];
    const namesOfType = (type: number): string[] =>
      configured.filter(({ resourceType }) => resourceType === type).map(({ resourceName }) => resourceName);
    const resources = [
      { resourceType: groupResource, names: namesOfType(groupResource) },
      { resourceType: clientMetricsResource, names: namesOfType(clientMetricsResource) },
      { resourceType: loggerResource, names: brokers },
      { resourceType: brokerResource, names: brokers },
      { resourceType: topicResource, names: [...image.topicsByName.keys()] },
    ];
    respond({
      errorCode: errorCodes.NONE,
      configResources: resources
        .filter(({ resourceType }) => isRequested(resourceType))
        .flatMap(({ resourceType, names }) => names.map((resourceName) => ({ resourceName, resourceType }))),
    });
  },
  failed: (_request, errorCode) => ({ errorCode, configResources: [] }),
});
