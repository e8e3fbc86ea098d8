/**
 * Parses the JSON of an EddyControl request, which any client can send. This file checks the structure, and
 * the server checks the values.
 */
import { isObject } from '../../../base/json/isObject.ts';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import type { EddyControlRequest } from '../../broker/handlers/eddyControl.ts';
import type { ClusterRequest } from '../control.ts';

const maxRequestBytes = 4_096;

type FieldCheck = (value: unknown) => boolean;

const nodeId: FieldCheck = Number.isInteger;
const fault: FieldCheck = (value) => isObject(value) && isObject(value.effect);
const condition: FieldCheck = (value) =>
  isObject(value) && typeof value.groupId === 'string' && typeof value.isCaughtUp === 'boolean';
const position: FieldCheck = (value) =>
  isObject(value) &&
  typeof value.topic === 'string' &&
  [value.partition, value.offset].every(Number.isInteger);
const topics: FieldCheck = (value) => Array.isArray(value) && value.every((name) => typeof name === 'string');
const revision: FieldCheck = (value) =>
  isObject(value) && typeof value.epoch === 'string' && Number.isSafeInteger(value.sequence);
const span: FieldCheck = (value) => isObject(value) && [value.start, value.end].every(Number.isSafeInteger);
const partitionSpans: FieldCheck = (value) =>
  isObject(value) &&
  typeof value.topic === 'string' &&
  Number.isInteger(value.partition) &&
  Array.isArray(value.spans) &&
  value.spans.every(span);

const fieldsByType: Readonly<Record<ClusterRequest['type'], Readonly<Record<string, FieldCheck>>>> = {
  status: {},
  diagnose: {},
  listClients: {},
  listPublishers: {},
  findPublishers: { positions: (value) => Array.isArray(value) && value.every(position) },
  checkGroup: { condition },
  readProgress: {
    groupId: (value) => value === undefined || typeof value === 'string',
    since: (value) => value === undefined || revision(value),
  },
  listStoppedMembers: { groupId: (value) => typeof value === 'string' },
  declareStopped: {
    groupId: (value) => typeof value === 'string',
    memberId: (value) => typeof value === 'string',
  },
  readLag: {
    groupId: (value) => typeof value === 'string',
    topic: (value) => typeof value === 'string',
    spanMs: Number.isFinite,
  },
  readReplicas: {
    topic: (value) => typeof value === 'string',
    partitions: (value) => Array.isArray(value) && value.every(Number.isInteger),
  },
  countMessages: { topics: (value) => value === undefined || topics(value) },
  readHistory: { partitions: (value) => Array.isArray(value) && value.every(partitionSpans) },
  listExceptions: { topics },
  readFailures: {},
  listOwnRanges: { topic: (value) => typeof value === 'string' },
  advance: { by: (value) => typeof value === 'string' || typeof value === 'number' },
  reset: {},
  holdConsumer: {
    groupId: (value) => typeof value === 'string',
    clientId: (value) => typeof value === 'string',
    isHeld: (value) => typeof value === 'boolean',
  },
  stopNode: { nodeId },
  killNode: { nodeId },
  startNode: { nodeId },
  isolateNode: { nodeId },
  slowNode: { nodeId, delayMs: Number.isInteger },
  injectFault: { nodeId, fault },
  injectFaultIntoAll: { fault },
  failRegistry: {},
  healRegistry: {},
  healNode: { nodeId },
  healAll: {},
};

/** @throws RangeError if the request is too large, unknown or malformed */
export function parseClusterRequest({ requestType: type, parameters }: EddyControlRequest): ClusterRequest {
  if (type.length + parameters.length > maxRequestBytes)
    throw new RangeError(`The request is larger than ${maxRequestBytes} bytes.`);
  if (!Object.hasOwn(fieldsByType, type))
    throw new RangeError(`Unknown request: ${type}. Use one of: ${Object.keys(fieldsByType).join(', ')}.`);
  const checks = fieldsByType[type as ClusterRequest['type']];
  const fields = tryParseJson(parameters.toString());
  if (!isObject(fields)) throw new RangeError(`The parameters of ${type} must be a JSON object.`);
  const unknown = Object.keys(fields).find((name) => !Object.hasOwn(checks, name));
  if (unknown !== undefined) throw new RangeError(`${type} has no parameter ${unknown}.`);
  for (const [name, isValid] of Object.entries(checks))
    if (!isValid(fields[name]))
      throw new RangeError(`The parameter ${name} of ${type} is missing or invalid.`);
  return { ...fields, type } as ClusterRequest;
}
