/**
 * DescribeConfigs: returns the effective configs of a resource and the source of each value (KIP-133,
 * KIP-226).
 */
import { errorByCode, errorCodes } from '../../../formats/protocol/errors.ts';
import { describeConfigsApi } from '../../../formats/protocol/messages/describeConfigs.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { checkBrokerId } from '../config/brokerId.ts';
import { configSource } from '../config/configs.ts';
import {
  type DescribedConfig,
  describeBrokerConfigs,
  describeDefaultBrokerConfigs,
  describeResourceConfigs,
  describeTopicConfigs,
} from '../config/describeConfigs.ts';
import { clientMetricsConfigs, groupConfigs } from '../config/groupConfigDefinitions.ts';
import { describeLogLevel } from '../config/logLevel.ts';
import { ApiError } from '../controller/apiError.ts';
import {
  brokerResource,
  clientMetricsResource,
  configResourceTypes,
  groupResource,
  loggerResource,
  topicResource,
} from '../controller/metadataImage.ts';
import { validateTopicName } from '../controller/topicName.ts';
import { configResourceAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

type Request = Decoded<typeof describeConfigsApi.request>;
type Resource = Request['resources'][number];
type Result = Encodable<typeof describeConfigsApi.response>['results'][number];

export const describeConfigs = handler({
  api: describeConfigsApi,
  acls: {
    items: [
      {
        requestField: 'resources',
        responseField: 'results',
        required: (resource) =>
          isPublic(resource) ? undefined : configResourceAcl('describeConfigs', resource),
      },
    ],
  },
  handle(broker, request, _context, respond) {
    // Kafka rejects the whole request if it contains an unknown resource type.
    const areTypesKnown = request.resources.every(({ resourceType }) =>
      configResourceTypes.has(resourceType),
    );
    respond({
      throttleTimeMs: 0,
      results: request.resources.map((resource) => {
        try {
          if (!areTypesKnown)
            throw new ApiError(errorCodes.INVALID_REQUEST, 'The request contains an unknown resource type.');
          return buildResult(
            resource,
            errorCodes.NONE,
            '',
            selectConfigs(describeResource(broker, resource), resource, request),
          );
        } catch (error) {
          const { code, message } = ApiError.from(error);
          return buildResult(resource, code, message, []);
        }
      }),
    });
  },
  failed: (request, errorCode) => ({
    results: request.resources.map((resource) =>
      buildResult(resource, errorCode, errorByCode(errorCode).message, []),
    ),
  }),
});

/** Every login needs these configs of Eddy to find the cluster's schema registry. */
const publicConfigs = new Set(['eddy.machine', 'eddy.machine.id', 'eddy.schema.registry.url']);

function isPublic({ resourceType, configurationKeys }: Resource): boolean {
  if (resourceType !== brokerResource || !configurationKeys?.length) return false;
  return configurationKeys.every((name) => publicConfigs.has(name));
}

/** @throws if the resource is invalid or does not exist */
function describeResource(
  broker: Broker,
  { resourceType, resourceName }: Resource,
): readonly DescribedConfig[] {
  const { configs, image, nodeId } = broker;
  switch (resourceType) {
    case topicResource: {
      const nameProblem = validateTopicName(resourceName);
      if (nameProblem !== undefined) throw new ApiError(errorCodes.INVALID_TOPIC_EXCEPTION, nameProblem);
      if (!image.topicsByName.has(resourceName))
        throw new ApiError(errorCodes.UNKNOWN_TOPIC_OR_PARTITION, '');
      return describeTopicConfigs(configs, image.getConfigs(topicResource, resourceName));
    }
    case brokerResource: {
      const clusterDefaults = image.getConfigs(brokerResource, '');
      if (resourceName === '') return describeDefaultBrokerConfigs(clusterDefaults);
      checkBrokerId(resourceName, nodeId, 'Broker id', `${nodeId} or empty string,`);
      const brokerOverrides = image.getConfigs(brokerResource, String(nodeId));
      return describeBrokerConfigs(configs, [...brokerOverrides.keys(), ...clusterDefaults.keys()]);
    }
    case groupResource:
      checkNameNotEmpty('Group name', resourceName);
      return describeResourceConfigs(
        groupConfigs,
        configSource.group,
        configs,
        image.getConfigs(groupResource, resourceName),
      );
    case clientMetricsResource:
      checkNameNotEmpty('Client metrics subscription name', resourceName);
      return describeResourceConfigs(
        clientMetricsConfigs,
        configSource.clientMetrics,
        configs,
        image.getConfigs(clientMetricsResource, resourceName),
      );
    case loggerResource:
      checkNameNotEmpty('Broker id', resourceName);
      checkBrokerId(resourceName, nodeId, 'Broker id', `${nodeId}`);
      return [describeLogLevel(broker.logLevel)];
    default:
      throw new ApiError(errorCodes.INVALID_REQUEST, `Unsupported resource type: ${resourceType}`);
  }
}

function checkNameNotEmpty(label: string, name: string): void {
  if (name === '') throw new ApiError(errorCodes.INVALID_REQUEST, `${label} must not be empty`);
}

function buildResult(
  resource: Resource,
  errorCode: number,
  errorMessage: string,
  configs: Result['configs'],
): Result {
  const { resourceType, resourceName } = resource;
  return { errorCode, errorMessage, resourceType, resourceName, configs };
}

/** Returns the requested configs, or all of them if the request names none. */
function selectConfigs(
  configs: readonly DescribedConfig[],
  { configurationKeys }: Resource,
  { includeSynonyms, includeDocumentation }: Request,
): Result['configs'] {
  const names = configurationKeys === null || configurationKeys.length === 0 ? undefined : configurationKeys;
  return configs
    .filter(({ name }) => names?.includes(name) !== false)
    .map((config) => ({
      name: config.name,
      value: config.value,
      readOnly: config.readOnly,
      configSource: config.source,
      isSensitive: config.isSensitive,
      synonyms: includeSynonyms ? config.synonyms : [],
      configType: config.type,
      documentation: includeDocumentation ? config.documentation : null,
    }));
}
