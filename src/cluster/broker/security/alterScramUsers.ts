/**
 * AlterUserScramCredentials on the controller (Kafka's ScramControlManager). The client sends a salted
 * password, and the controller stores keys that are derived from it. These keys are enough to verify a login,
 * but cannot be used to log in.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { alterUserScramCredentialsApi } from '../../../formats/protocol/messages/alterUserScramCredentials.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import { ApiError } from '../controller/apiError.ts';
import type { ControllerResult, ControllerState } from '../controller/controller.ts';
import type { MetadataRecord } from '../controller/metadataRecord.ts';
import { deriveScramKeys, type ScramHash } from '../sasl/scram.ts';
import { scramMechanisms } from './scramUsers.ts';

type Request = Decoded<typeof alterUserScramCredentialsApi.request>;

const minIterations = 4_096;
const maxIterations = 16_384;

export function alterScramUsers(
  state: ControllerState,
  { deletions, upsertions }: Request,
): ControllerResult<Encodable<typeof alterUserScramCredentialsApi.response>> {
  const changes = [
    ...deletions.map((deletion) => ({ ...deletion, record: () => removalRecord(state, deletion) })),
    ...upsertions.map((upsertion) => ({ ...upsertion, record: () => credentialRecord(state, upsertion) })),
  ];
  const records: MetadataRecord[] = [];
  const results = [...new Set(changes.map(({ name }) => name))].map((user) => {
    const [change, ...duplicates] = changes.filter(({ name }) => name === user);
    try {
      if (user === '') {
        throw new ApiError(errorCodes.UNACCEPTABLE_CREDENTIAL, 'Username must not be empty');
      }
      // Validate the user's first change before checking for duplicates, because a validation error takes
      // precedence over DUPLICATE_RESOURCE.
      const record = change?.record();
      if (duplicates.length > 0) {
        const message = 'A user credential cannot be altered twice in the same request';
        throw new ApiError(errorCodes.DUPLICATE_RESOURCE, message);
      }
      if (record !== undefined) records.push(record);
      return { user, errorCode: errorCodes.NONE, errorMessage: null };
    } catch (error) {
      const { code, message } = ApiError.from(error);
      return { user, errorCode: code, errorMessage: message };
    }
  });
  return { records, response: { results } };
}

/** @throws ApiError if the mechanism is unknown or the credential does not exist */
function removalRecord(
  { image }: ControllerState,
  { name, mechanism }: Request['deletions'][number],
): MetadataRecord {
  const mechanismName = scramMechanisms.get(mechanism);
  if (mechanismName === undefined) throw unknownMechanism();
  if (image.scramUsers.find(name, mechanismName) === undefined) {
    const message = 'Attempt to delete a user credential that does not exist';
    throw new ApiError(errorCodes.RESOURCE_NOT_FOUND, message);
  }
  return { type: 'RemoveUserScramCredential', value: { name, mechanism } };
}

/** @throws ApiError if the mechanism is unknown or the iteration count is out of range */
function credentialRecord(
  { scramHashes }: ControllerState,
  { name, mechanism, iterations, salt, saltedPassword }: Request['upsertions'][number],
): MetadataRecord {
  const mechanismName = scramMechanisms.get(mechanism);
  const hash: ScramHash | undefined = mechanismName && scramHashes?.[mechanismName];
  if (hash === undefined) throw unknownMechanism();
  if (iterations < minIterations) {
    throw new ApiError(errorCodes.UNACCEPTABLE_CREDENTIAL, 'Too few iterations');
  }
  if (iterations > maxIterations) {
    throw new ApiError(errorCodes.UNACCEPTABLE_CREDENTIAL, 'Too many iterations');
  }
  const keys = deriveScramKeys(hash, saltedPassword);
  return {
    type: 'UserScramCredential',
    // Copy the salt, because it is a view into the network buffer.
    value: { name, mechanism, iterations, salt: Buffer.from(salt), ...keys },
  };
}

function unknownMechanism(): ApiError {
  return new ApiError(errorCodes.UNSUPPORTED_SASL_MECHANISM, 'Unknown SCRAM mechanism');
}
