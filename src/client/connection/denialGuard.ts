/**
 * Keeps background requests out of the broker's security log. The guard removes the denied resources from a
 * request, and adds their errors to the response, so callers receive what the broker would have returned.
 * A request of the user is always sent unchanged.
 */
import { errorCodes } from '../../formats/protocol/errors.ts';
import { metadataApi } from '../../formats/protocol/messages/metadata.ts';
import { type Api, decodeMessage, encodeMessage, zeroUuid } from '../../formats/protocol/schema.ts';
import type { Permission } from '../errors.ts';
import type { BrokerConnection } from './brokerConnection.ts';
import type { MetadataResponse } from './decodeMetadata.ts';
import type { DenialMemory } from './denialMemory.ts';
import {
  createDeniedResult,
  type DenialRule,
  findDenialRule,
  type MessagePart,
  readErrorCode,
} from './denialRules.ts';

interface GuardedRequest {
  readonly memory: DenialMemory;
  readonly connection: BrokerConnection;
  readonly api: Api;
  readonly version: number;
  readonly body: MessagePart;
  readonly isBackground: boolean;
}

const minAuthorizedOperationsVersion = 8;
/** Earlier versions of DescribeLogDirs report a denial as an empty result. */
const minLogDirsErrorVersion = 3;

export async function sendGuarded(request: GuardedRequest): Promise<object> {
  const { memory, api, body, isBackground } = request;
  if (memory.isDisabled) return await send(request, body);
  // Kafka logs each transaction that it omits, and the response does not reveal these denials.
  if (api.name === 'ListTransactions' && isBackground && memory.isRestricted)
    return createResponse(request, { errorCode: errorCodes.CLUSTER_AUTHORIZATION_FAILED });
  const rule = findDenialRule(api.name, body);
  if (rule === undefined) return await send(request, body);
  if (rule.lists === undefined) return await sendUnlessDenied(request, rule.getPermission(body));
  return await sendPermittedItems(request, rule, rule.lists);
}

async function sendUnlessDenied(request: GuardedRequest, permission: Permission): Promise<object> {
  const { memory, api, version, body, isBackground } = request;
  const errorCode = isBackground ? memory.find(permission) : undefined;
  if (errorCode !== undefined) return createResponse(request, { errorCode });
  const response = await send(request, body);
  const hasNoErrorCode = api.name === 'DescribeLogDirs' && version < minLogDirsErrorVersion;
  const isDenied = hasNoErrorCode && readList(response, 'results').length === 0;
  memory.record(permission, isDenied ? errorCodes.CLUSTER_AUTHORIZATION_FAILED : readErrorCode(response));
  return response;
}

async function sendPermittedItems(
  request: GuardedRequest,
  { nameField, getPermission }: DenialRule,
  [requestField, responseField]: readonly [string, string],
): Promise<object> {
  const { memory, api, body, isBackground } = request;
  const listed = readList(body, requestField);
  const items: readonly MessagePart[] = nameField ? listed.map((name) => ({ [nameField]: name })) : listed;
  if (isBackground) await checkOperations(request, items.map(getPermission));
  const codes = isBackground ? items.map((item) => memory.find(getPermission(item))) : [];
  const denied = items.flatMap((item, index) => {
    const code = codes[index];
    return code === undefined ? [] : [createDeniedResult(item, code)];
  });
  const sendAndRecord = async (sent: object): Promise<object> => {
    const response = await send(request, sent);
    for (const result of readList(response, responseField)) {
      // Since v13, a Fetch response has topic IDs instead of names.
      const named = result.topic === '' ? items.find(({ topicId }) => topicId === result.topicId) : result;
      if (named !== undefined) memory.record(getPermission(named), readErrorCode(result));
    }
    return response;
  };
  if (denied.length === 0) return await sendAndRecord(body);
  const denials = createResponse(request, { [responseField]: denied });
  const permitted = listed.filter((_, index) => codes[index] === undefined);
  // A Metadata request without topics still returns the brokers.
  if (permitted.length === 0 && api.name !== 'Metadata') return denials;
  const response = await sendAndRecord({ ...body, [requestField]: permitted });
  const results = [...readList(response, responseField), ...readList(denials, responseField)];
  return { ...response, [responseField]: results };
}

/** Avoids even the first denial for a visible topic. Kafka does not log a query of authorized operations. */
async function checkOperations(request: GuardedRequest, permissions: readonly Permission[]): Promise<void> {
  const { memory, connection } = request;
  const version = connection.version(metadataApi) ?? 0;
  const topics = permissions.flatMap(({ operation, topic }) => {
    if (operation === 'Describe' || !topic || memory.hasCheckedOperations(topic)) return [];
    return [{ name: topic, topicId: zeroUuid }];
  });
  if (topics.length === 0 || version < minAuthorizedOperationsVersion) return;
  const body: object = { topics, allowAutoTopicCreation: false, includeTopicAuthorizedOperations: true };
  const response = (await sendGuarded({ ...request, api: metadataApi, version, body })) as MetadataResponse;
  for (const { name, topicAuthorizedOperations } of response.topics)
    if (name !== null) memory.recordOperations(name, topicAuthorizedOperations);
}

async function send(request: GuardedRequest, body: object): Promise<object> {
  const { memory, connection, api, version } = request;
  const response = (await connection.request(api, version, body as never)) as object;
  if (api.name === 'Metadata') memory.recordMetadata(response as MetadataResponse);
  if (api.name === 'OffsetCommit') recordCommit(memory, body);
  if (api.name === 'CreateAcls' || api.name === 'DeleteAcls') memory.clear();
  return response;
}

function recordCommit({ groupTopics }: DenialMemory, body: MessagePart): void {
  const topics = readList(body, 'topics').flatMap(({ name }) => name ?? []);
  groupTopics.addTopics(body.groupId ?? '', topics);
}

/** Encoding and decoding gives all other fields their defaults. */
function createResponse({ api, version }: GuardedRequest, fields: object): object {
  const bytes = Buffer.concat(encodeMessage(api.response, version, fields as never));
  return decodeMessage(api.response, version, bytes) as object;
}

function readList(message: object, field: string): readonly MessagePart[] {
  return (message as Record<string, readonly MessagePart[] | null>)[field] ?? [];
}
