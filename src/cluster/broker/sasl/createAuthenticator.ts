/** Creates the SASL authenticator of a new client connection. */
import type { ClusterOptions } from '../clusterOptions.ts';
import type { ConnectedClient } from '../connection.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import { Authenticator } from './authenticator.ts';

/** Returns undefined if the client's listener does not use SASL. */
export function createAuthenticator(
  { saslMechanisms = [], configs }: ClusterOptions,
  image: MetadataImage,
  { saslMode }: ConnectedClient,
): Authenticator | undefined {
  if (saslMechanisms.length === 0 || saslMode === 'off') return undefined;
  return new Authenticator({
    mechanisms: saslMechanisms,
    isOptional: saslMode === 'optional',
    maxReauthMs: configs.number('connections.max.reauth.ms'),
    findCredential: (user, mechanism) => image.scramUsers.find(user, mechanism),
  });
}
