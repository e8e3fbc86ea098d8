/**
 * ApiVersions: returns the API versions that a node supports. It is the first request on every connection.
 *
 * - v3: flexible, features and the client software (KIP-511, KIP-584)
 * - v4: features with minimum level 0
 * - v5: the expected cluster and node (KIP-1242)
 */
import { api, array, boolean, int16, int32, int64, string, struct } from '../schema.ts';

/**
 * An unsupported version gets a v0 response with UNSUPPORTED_VERSION, which every client can read (KIP-511).
 */
export const apiVersionsApi = api({
  key: 18,
  name: 'ApiVersions',
  versions: [0, 5],
  flexible: 3,
  request: struct({
    clientSoftwareName: string({ since: 3, ignorable: true }),
    clientSoftwareVersion: string({ since: 3, ignorable: true }),
    // The cluster and node that the client expects. Any other node returns REBOOTSTRAP_REQUIRED (KIP-1242).
    clusterId: string({ since: 5, nullable: true, default: null, ignorable: true }),
    nodeId: int32({ since: 5, default: -1, ignorable: true }),
  }),
  response: struct({
    errorCode: int16(),
    apiKeys: array(
      struct({
        apiKey: int16({ mapKey: true }),
        minVersion: int16(),
        maxVersion: int16(),
      }),
    ),
    throttleTimeMs: int32({ since: 1, default: 0, ignorable: true }),
    supportedFeatures: array(
      struct({
        name: string({ mapKey: true }),
        minVersion: int16(),
        maxVersion: int16(),
      }),
      { since: 3, tag: 0, ignorable: true },
    ),
    finalizedFeaturesEpoch: int64({ since: 3, tag: 1, default: -1, ignorable: true }),
    finalizedFeatures: array(
      struct({
        name: string({ mapKey: true }),
        maxVersionLevel: int16(),
        minVersionLevel: int16(),
      }),
      { since: 3, tag: 2, ignorable: true },
    ),
    zkMigrationReady: boolean({ since: 3, tag: 3, default: false, ignorable: true }),
  }),
});
