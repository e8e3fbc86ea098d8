/**
 * EddyControl: carries a control request of `server/control.ts` as JSON. Apache Kafka does not have this API,
 * so `all.ts` does not list it.
 */
import { api, bytes, int16, string, struct } from '../schema.ts';

/**
 * ApiVersions lists the API only for this client ID. All other clients receive the same list as from Kafka.
 */
export const controlClientId = 'eddy-control';

/** The requests that do not change the cluster. */
const queryTypes: ReadonlySet<string> = new Set([
  'status',
  'diagnose',
  'checkGroup',
  'readProgress',
  'listStoppedMembers',
  'readLag',
  'readReplicas',
  'countMessages',
  'listClients',
  'listPublishers',
  'findPublishers',
  'listOwnRanges',
  'readHistory',
  'listExceptions',
  'readFailures',
]);

export function isControlQuery(type: string): boolean {
  return queryTypes.has(type);
}

export const eddyControlApi = api({
  key: 32_000,
  name: 'EddyControl',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    /** Outside the JSON, so that the broker can authorize a request without parsing it. */
    requestType: string(),
    /** The other fields of the request, as a JSON object. */
    parameters: bytes(),
  }),
  response: struct({
    /** `BROKER_NOT_AVAILABLE` means that the client must send the request to another broker. */
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    /** The response as JSON. Empty after an error. */
    result: bytes(),
  }),
});
